/** The script of the windows of a talk. */
import "../shared/older.js";
import "../first/address.js";
import { startAudience } from "./audience.js";
import { becomeSlide, isInPlaceOfSlide } from "./frame.js";
import { startPresenter } from "./presenter.js";

const isPresenter = location.hash === "#presenter";
document.documentElement.dataset.ready = "";
document.documentElement.dataset.window = isPresenter ? "presenter" : "audience";
// A document cannot be replaced while it is being parsed.
if (isInPlaceOfSlide) addEventListener("DOMContentLoaded", becomeSlide, { once: true });
else if (isPresenter) startPresenter();
else startAudience(location.hash);
