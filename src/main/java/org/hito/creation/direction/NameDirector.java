package org.hito.creation.direction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.Redirect;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.team.DirectorChangeKind;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/** Names who directs an initiative from now on: a successor, or an acting director until a given day. */
@Order(1)
@CommandRoute(
        name = "name-director",
        summary = "Name a successor or a stand-in for the director",
        page = "/initiatives/{id}/direction/new",
        api = "POST /api/initiatives/{id}/direction",
        operation = "direction_name",
        may = "name")
@CommandForm(title = "creation.direction.new", lead = "creation.direction.new.lead", branching = true)
@Irreversible(value = "confirm.name-successor", field = "kind", option = "SUCCESSOR")
class NameDirector implements FormCommand<DirectedInitiative, DirectedInitiative> {

    private final DirectorChangeAccess directorChangeAccess;
    private final DirectorSeatConflicts seats;
    private final HandOverInitiative handOverInitiative;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final PlausibilityWarnings warnings;

    NameDirector(
            DirectorChangeAccess directorChangeAccess,
            DirectorSeatConflicts seats,
            HandOverInitiative handOverInitiative,
            People people,
            CommunityCalendar calendar,
            MessageSource messages,
            PlausibilityWarnings warnings) {
        this.directorChangeAccess = directorChangeAccess;
        this.seats = seats;
        this.handOverInitiative = handOverInitiative;
        this.people = people;
        this.calendar = calendar;
        this.messages = messages;
        this.warnings = warnings;
    }

    @Override
    public Permission permission(DirectedInitiative subject) {
        return directorChangeAccess.permission(subject.initiative());
    }

    @Override
    public FormPrefill prefill(DirectedInitiative subject) {
        return new FormPrefill(null, Map.of("people", candidates(subject.initiative())));
    }

    /**
     * An administrator needs the director role too, and must be named by another user. People whose seat conflicts with the
     * post are marked.
     */
    private List<FormOption> candidates(Initiative initiative) {
        Set<UUID> seated = seats.holders(initiative);
        return people.enabled().stream()
                .filter(it -> !it.has(Role.AUDITOR)
                        && (!it.has(Role.ADMINISTRATOR)
                                || it.has(Role.DIRECTOR)
                                        && !it.id().equals(people.current().id())))
                .filter(it -> !directorChangeAccess.directs(initiative, it.id()))
                .map(it -> new FormOption(
                        it.username(),
                        seated.contains(it.id())
                                ? messages.getMessage(
                                        "creation.direction.seated",
                                        new Object[] {it.displayName()},
                                        LocaleContextHolder.getLocale())
                                : it.displayName()))
                .toList();
    }

    @Override
    public DirectedInitiative execute(DirectedInitiative subject, FormInput input) {
        Initiative initiative = subject.initiative();
        NameDirectorForm form = validate(initiative, input);
        UUID person = person(form.person());
        seats.permission(initiative, person)
                .unless(
                        form.kind() == DirectorChangeKind.STAND_IN && person.equals(initiative.director()),
                        () -> new StateConflict("problem.former-director-stands-in"))
                .require();
        if (directorChangeAccess.directs(initiative, people.current().id())
                || people.current().id().equals(initiative.director())) {
            seats.namedByDirector(initiative, person).require();
        }
        if (seats.votes(initiative, person)) {
            warnings.raise("DIRECTOR_LOSES_VOTE");
        }
        handOverInitiative.to(
                initiative, person, form.kind() == DirectorChangeKind.STAND_IN ? form.until() : null, form.grounds());
        return directorChangeAccess.changed(initiative);
    }

    @Override
    public Redirect redirect(DirectedInitiative subject, DirectedInitiative changed, Redirect standard) {
        return directorChangeAccess.redirect(changed, standard).notice("creation.direction.named", "good");
    }

    /** If other answers are invalid, a person who cannot direct is reported together with those errors. */
    private NameDirectorForm validate(Initiative initiative, FormInput input) {
        try {
            return input.validate(NameDirectorForm.class, this::past);
        } catch (FormInvalid invalid) {
            List<FieldError> all = new ArrayList<>(invalid.fieldErrors());
            people.findByUsername(input.raw().path("person").asString(""))
                    .flatMap(it -> seats.permission(initiative, it.id()).denial())
                    .map(it -> it.messageKey().replace("problem.", ""))
                    .ifPresent(why -> all.add(FieldError.byRule("person", why)));
            input.reject(all);
            throw invalid;
        }
    }

    private UUID person(String username) {
        return people.findByUsername(username).map(PersonView::id).orElseThrow();
    }

    private List<FieldError> past(Answers answers) {
        return answers.day("until").filter(calendar::past).stream()
                .map(it -> FieldError.notBefore("until", calendar.today()))
                .toList();
    }
}
