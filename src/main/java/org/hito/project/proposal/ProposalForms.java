package org.hito.project.proposal;

import jakarta.servlet.http.HttpServletRequest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.form.typed.TypedNumberParser;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.project.document.ProjectTexts;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** What the forms that propose a project share: the choice of a working group, the page around them and what follows. */
@Component
public class ProposalForms {

    private static final String GROUP = "group";
    private static final String NO_GROUP = "NONE";

    private final ProjectAccess access;
    private final InitiativeAccess initiativeAccess;
    private final GateDeciders deciders;
    private final People people;
    private final CurrentUser currentUser;
    private final ProjectTexts texts;
    private final HttpServletRequest request;

    ProposalForms(
            ProjectAccess access,
            InitiativeAccess initiativeAccess,
            GateDeciders deciders,
            People people,
            CurrentUser currentUser,
            ProjectTexts texts,
            HttpServletRequest request) {
        this.access = access;
        this.initiativeAccess = initiativeAccess;
        this.deciders = deciders;
        this.people = people;
        this.currentUser = currentUser;
        this.texts = texts;
        this.request = request;
    }

    public static @Nullable UUID group(@Nullable String answer) {
        return answer == null || answer.equals(NO_GROUP) ? null : UUID.fromString(answer);
    }

    /** The amount that the user gave before the form opened. */
    public static Optional<BigDecimal> amount(Target target) {
        return TypedNumberParser.read(Objects.toString(target.parameter("amount"), ""), 0)
                .filter(it -> it.signum() > 0);
    }

    /** Adds the working groups to the initial answers. A user outside the team must choose one of her own. */
    public FormPrefill prefill(UUID initiative, ObjectNode initial) {
        List<FormOption> groups = access.proposingGroups(initiative).stream()
                .map(it -> new FormOption(it.id().toString(), it.theme()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (access.inTeam(initiative)) {
            groups.addFirst(new FormOption(NO_GROUP, texts.text("project.no-group")));
        } else if (groups.isEmpty()) {
            throw new StateConflict("problem.group-closed");
        } else {
            initial.put(GROUP, groups.getFirst().value());
        }
        return new FormPrefill(initial, Map.of("groups", groups));
    }

    public List<FieldError> checkGroup(UUID initiative, Answers answers) {
        return answers.text(GROUP).map(ProposalForms::group).isPresent() || access.inTeam(initiative)
                ? List.of()
                : List.of(FieldError.of(GROUP, "required"));
    }

    public CommandFormLayout layout(CommandFormLayout standard, Initiative initiative) {
        return initiativeAccess.seesMoreThanName(initiative) ? standard : standard.back("/projects", initiative.name());
    }

    /** A draft keeps its own amount, so the page says if the user has just given another. */
    CommandFormLayout warningOfOtherAmount(CommandFormLayout layout, Function<ObjectNode, BigDecimal> amountOf) {
        Optional<BigDecimal> given = request.getMethod().equals("GET") ? amount(Target.of(request)) : Optional.empty();
        return layout.warning(answers -> given.filter(it -> it.compareTo(amountOf.apply(answers)) != 0).stream()
                .map(it -> texts.text("project.propose.other-amount", it, amountOf.apply(answers)))
                .toList());
    }

    /** Opens the new project, and says who decides on it. */
    public Redirect redirect(Project project, Redirect standard) {
        return standard.to("/projects/" + project.id()).notice(outcome(project));
    }

    /** The message that confirms a proposal. */
    public String outcome(Project project) {
        if (project.gate() != project.path().first()) {
            return texts.text("project.proposed.approved", project.budget().released());
        }
        Set<UUID> who = deciders.of(project).people();
        String question = texts.text("project.proposed." + project.path());
        if (who.equals(Set.of(currentUser.person()))) {
            return texts.text("project.proposed.own", question);
        }
        return who.size() > 1
                ? texts.text("project.proposed.council", question)
                : texts.text(
                        "project.proposed",
                        people.all(who).values().stream()
                                .map(PersonView::displayName)
                                .collect(Collectors.joining()),
                        question);
    }
}
