package org.hito.operation.year.web;

import java.beans.PropertyEditorSupport;
import org.hito.platform.problem.NotFound;

/** Parses a year or document number in a path. A value that is not a number gives 404. */
final class YearNumberEditor extends PropertyEditorSupport {

    @Override
    public void setAsText(String text) {
        try {
            setValue(Integer.valueOf(text));
        } catch (NumberFormatException noNumber) {
            throw new NotFound("problem.year-not-found");
        }
    }
}
