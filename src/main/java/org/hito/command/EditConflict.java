package org.hito.command;

import java.util.List;
import org.hito.audit.LastChanges;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * What a page shows about somebody else's change after a stale form was submitted.
 *
 * @param saved the current values of the fields that the other person changed
 * @param contested the labels of the fields that both changed
 */
public record EditConflict(LastChanges.@Nullable LastChange last, List<FormValue> saved, List<String> contested) {}
