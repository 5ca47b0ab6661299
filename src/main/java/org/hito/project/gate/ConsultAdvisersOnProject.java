package org.hito.project.gate;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.advisory.AdviceQuestion;
import org.hito.council.advisory.AskAdvisers;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemDocument;
import org.hito.initiative.Initiative;
import org.hito.platform.community.WorkingDays;
import org.hito.project.document.ProjectSheetContent;
import org.hito.project.document.ProjectSheetDraft;
import org.hito.project.document.ProjectSheetText;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheets;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Consults the advisory council on a project before its funding is decided. The answer is only an opinion. */
@Component
class ConsultAdvisersOnProject {

    private final ProjectSheetContent content;
    private final ProjectSheets sheets;
    private final ProjectSheetText text;
    private final Bodies bodies;
    private final AskAdvisers askAdvisers;
    private final WorkingDays days;
    private final Clock clock;

    ConsultAdvisersOnProject(
            ProjectSheetContent content,
            ProjectSheets sheets,
            ProjectSheetText text,
            Bodies bodies,
            AskAdvisers askAdvisers,
            WorkingDays days,
            Clock clock) {
        this.content = content;
        this.sheets = sheets;
        this.text = text;
        this.bodies = bodies;
        this.askAdvisers = askAdvisers;
        this.days = days;
        this.clock = clock;
    }

    /** Returns the id of the consultation, or empty if there are no advisers to ask. */
    @Transactional(propagation = Propagation.MANDATORY)
    Optional<UUID> execute(Project project, Initiative initiative) {
        UUID body = initiative.advisoryBody();
        if (body == null) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        ProjectSheetDraft draft =
                ProjectSheetDraft.of(project, sheets.of(project.id()).size() + 1, content.of(project));
        Optional<UUID> request = askAdvisers.execute(new AdviceQuestion(
                body,
                initiative.id(),
                null,
                project.id(),
                text.title(project),
                text.of(project),
                List.of(new ItemDocument(text.sheetName(draft), draft.href(), draft.sha256())),
                days.endOfWorkingDay(bodies.get(body).rule().workingDaysOpen(), now)));
        request.ifPresent(it -> sheets.freeze(draft.asked(body, null, it, now)));
        return request;
    }
}
