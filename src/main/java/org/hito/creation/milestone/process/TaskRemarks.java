package org.hito.creation.milestone.process;

import java.util.List;
import java.util.UUID;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.Remarks;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.platform.RequestCache;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.page.TaskAside.Line;
import org.hito.workflow.task.page.TaskAside.Section;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Divides the council's latest remarks for a task's page: those that name its step, and the others. */
@Component
class TaskRemarks {

    private static final String ANSWERS_FORM = "answer-remarks";

    record Divided(List<Line> own, Section others) {}

    private record RemarksOf(String task) {}

    private final Initiatives initiatives;
    private final FrozenDossiers frozen;
    private final Remarks remarks;
    private final FormEntries entries;
    private final MessageSource messages;

    TaskRemarks(
            Initiatives initiatives,
            FrozenDossiers frozen,
            Remarks remarks,
            FormEntries entries,
            MessageSource messages) {
        this.initiatives = initiatives;
        this.frozen = frozen;
        this.remarks = remarks;
        this.entries = entries;
        this.messages = messages;
    }

    Divided of(TaskFacts task, Phase phase) {
        return RequestCache.read(new RemarksOf(task.id()), () -> divide(task, phase));
    }

    private Divided divide(TaskFacts task, Phase phase) {
        UUID initiative = task.initiativeId();
        int next = initiatives.get(initiative).milestone(phase).round() + 1;
        FrozenDossier decided = frozen.lastDecided(initiative, phase, next).orElse(null);
        int round = decided == null ? 0 : decided.round();
        List<Remarks.Numbered> all = decided == null ? List.of() : remarks.on(initiative, phase, round);
        JsonNode answers = decided == null ? MissingNode.getInstance() : answersTo(decided);
        List<Line> own = all.stream()
                .filter(it -> it.steps().contains(task.form()))
                .map(it -> line(it, answers))
                .toList();
        List<Line> others = all.stream()
                .filter(it -> !it.steps().contains(task.form()))
                .map(it -> line(it, answers))
                .toList();
        // A remark that names no step may concern this one.
        boolean unfolded =
                own.isEmpty() || all.stream().anyMatch(it -> it.steps().isEmpty());
        String title = text(own.isEmpty() ? "creation.aside.remarks" : "creation.aside.other-remarks", round);
        return new Divided(own, new Section(title, unfolded, others));
    }

    /** Answers from before that submission belong to an earlier return. */
    private JsonNode answersTo(FrozenDossier decided) {
        return entries.newest(decided.initiative(), ANSWERS_FORM)
                .filter(it -> !it.at().isBefore(decided.at()))
                .map(it -> it.data().path("remarks"))
                .orElse(MissingNode.getInstance());
    }

    private Line line(Remarks.Numbered remark, JsonNode answers) {
        String answer = answers.path(remark.number() - 1).path("answer").asString("");
        return new Line(
                text("creation.aside.remark", remark.number(), remark.institution(), remark.remark()),
                answer.isEmpty() ? null : text("creation.aside.answer", answer),
                null);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
