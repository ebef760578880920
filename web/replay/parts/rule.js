/** Adds the rule beside the picture to the replayer. */
import { PARTS } from "../parts.js";
import { RuleView } from "../rule_view.js";

PARTS.RuleView = RuleView;
