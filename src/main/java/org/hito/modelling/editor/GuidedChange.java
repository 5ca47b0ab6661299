package org.hito.modelling.editor;

import java.util.List;
import org.hito.form.FormSchema;
import tools.jackson.databind.node.ObjectNode;

/**
 * A common edit to one element of a process, form or decision table, such as adding a step. Administrators make it by
 * filling in a form instead of using the diagram editor.
 */
interface GuidedChange {

    /** An element that the change can be applied to. It is empty for a change to the whole file. */
    record Item(String element, String label, String note) {}

    /** The form that asks for the change, with its initial values. */
    record Prompt(FormSchema schema, ObjectNode initial) {}

    /** Names the change in addresses and in the keys of its texts. */
    String key();

    DraftFile.Type type();

    List<Item> items(DraftFile file);

    Prompt prompt(DraftFile file, String element);

    /** Returns the changed file. The answers have been validated against the prompt. */
    DraftFile apply(DraftFile file, String element, ObjectNode answers);
}
