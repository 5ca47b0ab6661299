package org.hito.modelling.editor;

import org.hito.platform.problem.BadInput;

/** Thrown if a model file is too damaged to be edited. The validation of its release reports what is wrong with it. */
final class UnreadableFile extends BadInput {

    UnreadableFile() {
        super("problem.model-editor-unreadable");
    }
}
