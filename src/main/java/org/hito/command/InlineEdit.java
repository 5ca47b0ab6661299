package org.hito.command;

import java.util.List;

/** An {@link Edit} with a hand-written form. Its template passes the same names and values to {@link FormVersions#of}. */
public interface InlineEdit<S> extends Edit<S> {

    /** @param posted the submitted form, for commands whose form names a part of the subject */
    List<EditField> fields(S subject, Target posted);
}
