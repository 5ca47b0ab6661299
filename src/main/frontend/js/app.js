import "./form-patch.js"; // first, because it has to see the fields as the server rendered them
import "./submit-check.js"; // before the scripts that take a form for submitted
import "./alike.js";
import "./amounts.js";
import "./units.js";
import "./attach.js";
import "./autosave.js";
import "./busy.js";
import "./double-click.js";
import "./confirm.js";
import "./copy.js";
import "./file-size.js";
import "./fragments.js";
import "./frame.js";
import "./list-paste.js";
import "./list-order.js";
import "./list-controls.js";
import "./list-references.js";
import "./list.js";
import "./mentions.js";
import "./names.js";
import "./filters.js";
import "./passkey.js";
import "./pictures.js";
import "./print.js";
import "./refresh.js";
import "./row-actions.js";
import "./row-edit.js";
import "./search.js";
import "./steps.js";
import "./text-length.js";

// After a refusal the reader starts at the list of what to mend.
document.querySelector("[role=alert][tabindex]:not([autofocus])")?.focus();
