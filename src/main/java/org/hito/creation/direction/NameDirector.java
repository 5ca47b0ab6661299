package org.hito.creation.direction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.DirectionKind;
import org.hito.initiative.Initiative;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Names who directs an initiative from now on: a successor, or somebody who stands in until a day. */
@Component
public class NameDirector implements StartForm {

    static final String FORM = "name-director";

    private final StartForms forms;
    private final FormSubmission submission;
    private final Naming naming;
    private final SeatsInTheWay seats;
    private final HandOver handOver;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    NameDirector(
            StartForms forms,
            FormSubmission submission,
            Naming naming,
            SeatsInTheWay seats,
            HandOver handOver,
            People people,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.forms = forms;
        this.submission = submission;
        this.naming = naming;
        this.seats = seats;
        this.handOver = handOver;
        this.people = people;
        this.calendar = calendar;
        this.messages = messages;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        if (about == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        Initiative initiative = naming.visible(about);
        naming.permission(initiative).require();
        return new FormPrefill(null, Map.of("people", candidates(initiative)));
    }

    /** Everybody who has an account, without the director, administrators and auditors; whose seat is in the way is told so. */
    private List<FormOption> candidates(Initiative initiative) {
        Set<UUID> seated = seats.holders(initiative);
        return people.enabled().stream()
                .filter(it -> !it.has(Role.ADMINISTRATOR) && !it.has(Role.AUDITOR))
                .filter(it -> !it.id().equals(initiative.director()))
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

    /** The form as it is handed out to the acting person. */
    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** The same of what a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public void submitted(UUID initiative, SentForm sent) {
        handed(initiative);
        submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public void submitted(UUID id, ObjectNode sent) {
        Initiative initiative = naming.visible(id);
        NameDirectorForm form = accepted(initiative, sent);
        UUID person = person(form.person());
        seats.permission(initiative, person).require();
        handOver.to(initiative, person, form.kind() == DirectionKind.STAND_IN ? form.until() : null, form.grounds());
    }

    /** Where something else is to be mended too, a person who cannot direct is told with it and not after it. */
    private NameDirectorForm accepted(Initiative initiative, ObjectNode sent) {
        try {
            return forms.accept(handed(initiative.id()), sent, null, NameDirectorForm.class, this::past)
                    .form();
        } catch (FormInvalid invalid) {
            List<FieldError> all = new ArrayList<>(invalid.fieldErrors());
            people.findByUsername(sent.path("person").asString(""))
                    .flatMap(it -> seats.permission(initiative, it.id()).denial())
                    .map(it -> it.messageKey().replace("problem.", ""))
                    .ifPresent(why -> all.add(FieldError.byRule("person", why)));
            submission.refuse(FORM, all);
            throw invalid;
        }
    }

    /** Whether the person that was chosen loses a vote by it. */
    public boolean losesVote(UUID initiative, String username) {
        return people.findByUsername(username)
                .filter(it -> seats.votes(naming.visible(initiative), it.id()))
                .isPresent();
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
