/** Writes all bundles into a folder. Run it in `web/`: `node build/main.js FOLDER`. */
import "./pages.js";
import "./bundle.js";
