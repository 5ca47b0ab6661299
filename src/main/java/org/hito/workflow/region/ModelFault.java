package org.hito.workflow.region;

/**
 * What stands in the way of a model.
 *
 * @param file as it lies in the folder
 * @param element id of the element or field; empty where it is the file
 * @param mend what is wrong and what to do
 * @param warning the model can be used all the same
 */
public record ModelFault(String file, String element, String mend, boolean warning) {

    public ModelFault(String file, String element, String mend) {
        this(file, element, mend, false);
    }

    @Override
    public String toString() {
        return file + (element.isEmpty() ? "" : ", " + element) + (warning ? ": warning: " : ": ") + mend;
    }
}
