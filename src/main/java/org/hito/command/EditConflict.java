package org.hito.command;

import java.util.List;
import org.hito.audit.LastChanges;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * Describes another user's change, for the page shown after a stale form was submitted.
 *
 * @param saved the current values of the fields that the other user changed
 * @param contested the labels of the fields that both changed
 */
public record EditConflict(LastChanges.@Nullable LastChange last, List<FormValue> saved, List<String> contested) {}
