package org.hito.modelling.editor;

import org.hito.platform.BadInput;

/** A file that is too damaged to be edited. The check of its release says what is wrong with it. */
final class UnreadableFile extends BadInput {

    UnreadableFile() {
        super("problem.model-editor-unreadable");
    }
}
