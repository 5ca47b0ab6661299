// The script of every page. A template asks for a behaviour with an attribute, and needs no script of its own.
//
// data-autosave-url     form: posts it there after each change and on leaving, and reports that in the fragment form/draft :: state.
//                       Without it, leaving a changed post form asks first.
// data-refresh-url      form: when a field in [data-decides] or named in data-depends-on changes, posts the form and updates the
//                       [data-depends] and [data-depends-on] elements.
// data-live             get form with an id: applies its filters when they change, and keeps the focus.
// data-edit             link in a tr or li: swaps the row for the linked page's first post form directly inside #page, and what
//                       stands above it. The link's aria-label is the title. A redirect counts as saved.
// data-edit-total       element with an id: is read again after a row is saved.
// data-busy             form: while waiting, shows the value in [data-busy-mark], shows a hidden progress bar and disables the button.
//                       link: shows the value and a progress bar beside it, until its page comes.
// data-confirm          form or submit button: asks this question in a dialog, which replaces the confirmation page.
// data-confirm-subject  form: names the record in that dialog. The default is the page's heading.
// data-max-length       text field: reports a longer text, and keeps the browser from submitting a form that lacks novalidate.
// data-wrong            number or date: the error that is shown when the user leaves a step with invalid input.
// data-copy             hidden button: copies the field with this id, and shows data-copied in the next element.
// data-closes           details: closes it on Escape or a click elsewhere.
// data-key              siblings of a form that come and go. Without it, those with the same id, name or class match in order.
// hx-*                  htmx. fragments.js adds the CSRF token, and leaves the page as it is after an error response.
//
// Among a form's fields, a button named _action whose value has a colon, such as add:actors, loads the page again without script.
// With script, the same response is applied to the open page, and the form then gets the event hito:rows.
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
