package org.hito.project.gate.process;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.text.Excerpts;
import org.hito.project.document.GateFindings;
import org.hito.project.gate.DecideGate;
import org.hito.project.gate.DecideGate.Verdict;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateResult;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModelFeatures;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prefills, validates and submits the two forms that decide on a project at the end of a stage. */
@Component
class GateFormSupport {

    private static final int LONGEST = 8_000;

    private final GateFindings findings;
    private final DecideGate decideGate;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Projects projects;
    private final ProjectModelFeatures features;
    private final MessageSource messages;

    GateFormSupport(
            GateFindings findings,
            DecideGate decideGate,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            JsonMapper json,
            Projects projects,
            ProjectModelFeatures features,
            MessageSource messages) {
        this.findings = findings;
        this.decideGate = decideGate;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.json = json;
        this.projects = projects;
        this.features = features;
        this.messages = messages;
    }

    FormPrefill prefill(TaskFacts task) {
        String text = releaseBlockedReason(task).map(it -> it + "\n\n").orElse("") + findings.of(ProjectKey.of(task));
        return FormPrefill.of(json.createObjectNode().put("findings", Excerpts.within(text, LONGEST)));
    }

    /** Offers the returns that the project's model has, and names the stage and the money at stake. Older copies of the form call cancelling "Terminar". */
    FormSchema labelled(TaskFacts task, FormSchema form) {
        Project project = projects.get(ProjectKey.of(task));
        FormField decision = form.field("decision").orElseThrow();
        List<FormOption> options = decision.options().stream()
                .flatMap(it -> switch (it.value()) {
                    case "REWORK" -> Stream.empty();
                    case "RECYCLE" -> returns(project, it);
                    case "KILL" -> Stream.of(new FormOption(it.value(), text("confirm.cancel-project")));
                    default -> Stream.of(it);
                })
                .toList();
        String stage = text("project.under-review", text("Gate." + project.gate()));
        if (options.stream().anyMatch(it -> it.value().equals(GateOutcome.GO.name()))) {
            stage += " " + text("project.under-review.release", project.nextRelease());
        }
        return form.withChoice(decision.path(), options)
                .withHelp(decision.path(), (stage + " " + decision.help()).strip());
    }

    private Stream<FormOption> returns(Project project, FormOption back) {
        String correct = text("gate.option.REWORK");
        if (!project.path().hasStageBefore(project.gate())) {
            return Stream.of(new FormOption(onlyReturn(project).name(), correct));
        }
        return features.allowsCorrection(project)
                ? Stream.of(new FormOption(GateOption.REWORK.name(), correct), back)
                : Stream.of(back);
    }

    private static GateOption onlyReturn(Project project) {
        return project.isSmall() ? GateOption.REWORK : GateOption.RECYCLE;
    }

    /** Without an earlier stage, both kinds of return are the same, and the form offers one. */
    ObjectNode withOfferedReturn(TaskFacts task, ObjectNode sent) {
        Project project = projects.get(ProjectKey.of(task));
        return sent.path("decision").asString("").matches("REWORK|RECYCLE")
                        && !project.path().hasStageBefore(project.gate())
                ? sent.deepCopy().put("decision", onlyReturn(project).name())
                : sent;
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    /** Returns the reason why no money may be released now, if any. */
    Optional<String> releaseBlockedReason(TaskFacts task) {
        return decideGate
                .toRelease(projects.get(ProjectKey.of(task)))
                .denial()
                .map(it -> text(it.messageKey(), it.args()));
    }

    List<FieldError> check(TaskFacts task, Answers answers) {
        boolean goesOn =
                answers.text("decision").filter(GateOutcome.GO.name()::equals).isPresent();
        return decideGate
                .toRelease(projects.get(ProjectKey.of(task)))
                .denial()
                .filter(_ -> goesOn)
                .map(it -> it.messageKey().equals(DecideGate.OWED_TO_COUNCIL) ? "owed-to-council" : "money-held-back")
                .map(rule -> List.of(FieldError.byRule("decision", rule)))
                .orElseGet(() -> past(answers));
    }

    private List<FieldError> past(Answers answers) {
        return answers.day("until").filter(calendar::past).stream()
                .map(it -> FieldError.notBefore("until", calendar.today()))
                .toList();
    }

    Map<String, Object> submit(TaskFacts task, GateOption decision, @Nullable LocalDate until, String grounds) {
        Project project = projects.get(ProjectKey.of(task));
        boolean rework = decision == GateOption.REWORK || (decision == GateOption.RECYCLE && project.gate() == Gate.G0);
        GateResult gateResult = decideGate.execute(
                project.id(), new Verdict(decision.outcome, rework, until, grounds, currentUser.person(), null));
        return Map.of("gateOutcome", gateResult.fact());
    }
}
