package org.hito.results.importing;

import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeLoader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.upload.ImportOptions;
import org.springframework.stereotype.Component;

/**
 * The target of the commands that import measurements from text: the initiative, and the query parameters that say how to
 * parse the text.
 *
 * @param fileName of the upload from which a page made the text; otherwise empty
 * @param sha256 of that upload; otherwise empty
 */
public record MeasurementTextImport(Initiative initiative, Answers answers, String fileName, String sha256) {

    /** The variable of the target in which a page passes the file name. */
    public static final String FILE_NAME = "fileName";

    public static final String SHA256 = "sha256";

    @Component
    @LocksInitiative
    static class Loader implements SubjectLoader<MeasurementTextImport> {
        private static final String ANSWER = "answer";
        private static final List<String> PARAMETERS = List.of(
                RecordMeasurementLines.class.getAnnotation(CommandRoute.class).query());

        private final InitiativeLoader initiatives;

        Loader(InitiativeLoader initiatives) {
            this.initiatives = initiatives;
        }

        @Override
        public MeasurementTextImport find(Target target) {
            Answers answers = new ImportOptions(
                            null, null, null, null, null, target.parameters().get(ANSWER))
                    .toAnswers();
            for (String name : PARAMETERS) {
                answers = answers.with(name, name.equals(ANSWER) ? null : target.parameter(name));
            }
            return new MeasurementTextImport(
                    initiatives.find(target), answers, target.text(FILE_NAME), target.text(SHA256));
        }

        @Override
        public String page(MeasurementTextImport subject) {
            return initiatives.page(subject.initiative());
        }

        @Override
        public UUID initiative(MeasurementTextImport subject) {
            return subject.initiative().id();
        }
    }
}
