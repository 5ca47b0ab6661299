package org.hito.document;

import org.hito.platform.problem.ProblemException;
import org.springframework.core.io.ByteArrayResource;

/** States what {@link FileCheck} decides in one word. */
final class Verdicts {

    static final FileCheck CHECK = new FileCheck();

    private Verdicts() {}

    /** "accepted", or the end of the rejection's message key. */
    static String of(String name, byte[] content) {
        try {
            CHECK.accept(name, new ByteArrayResource(content));
            return "accepted";
        } catch (ProblemException rejected) {
            return rejected.messageKey().replace("problem.file-", "");
        }
    }
}
