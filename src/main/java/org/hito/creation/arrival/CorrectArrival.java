package org.hito.creation.arrival;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundsOfInitiative;
import org.hito.creation.phase.DatesOfMilestones;
import org.hito.creation.phase.LifecycleTurn;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.MilestonePlan;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.platform.BadInput;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The director corrects where an initiative stood and what lay behind it, until the council has confirmed it. What was said before
 * stays on record. A question that the council has before it is taken back, and asked again as it is right.
 */
@Component
public class CorrectArrival extends StartForms.About<Arrival> {

    private static final String PHASE = "phase";

    private final ArrivalRegister arrivals;
    private final InitiativeAccess access;
    private final PlaceAnew place;
    private final ArrivalCorrections corrections;
    private final AskToConfirm ask;
    private final RoundsOfInitiative rounds;
    private final LifecycleTurn turn;
    private final PassedDays days;
    private final DatesOfMilestones dates;
    private final MessageSource texts;
    private final JsonMapper json;

    CorrectArrival(
            StartForms forms,
            ArrivalRegister arrivals,
            InitiativeAccess access,
            PlaceAnew place,
            ArrivalCorrections corrections,
            AskToConfirm ask,
            RoundsOfInitiative rounds,
            LifecycleTurn turn,
            PassedDays days,
            DatesOfMilestones dates,
            MessageSource texts,
            JsonMapper json) {
        super(forms);
        this.arrivals = arrivals;
        this.access = access;
        this.place = place;
        this.corrections = corrections;
        this.ask = ask;
        this.rounds = rounds;
        this.turn = turn;
        this.days = days;
        this.dates = dates;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public String formId() {
        return "correct-arrival";
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        Initiative initiative = access.as(id(about), TeamRole.DIRECTOR);
        Arrival arrival = arrival(initiative.id());
        ObjectNode data = json.createObjectNode();
        data.put(PHASE, Standing.of(arrival.phase()).name());
        arrival.passed().forEach(it -> data.put(
                        "decided" + it.phase().milestone(), it.day().toString())
                .put("decidedBy" + it.phase().milestone(), it.decidedBy()));
        if (initiative.launchedOn() != null) {
            data.put("launchedOn", initiative.launchedOn().toString());
        }
        return new FormPrefill(
                data,
                Map.of(),
                null,
                // what lies ahead has its planned day already
                Stream.of(Phase.values())
                        .filter(it -> !initiative.milestone(it).broughtIn())
                        .collect(Collectors.toMap(CorrectArrival::planned, it -> "=true")),
                place.permission(initiative)
                        .denial()
                        .map(it -> Map.of(
                                PHASE,
                                texts.getMessage(
                                        "creation.arrival.phase-stays", null, LocaleContextHolder.getLocale())))
                        .orElse(Map.of()));
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        return permission(access.visible(id(about)), arrival(id(about)));
    }

    /** Leave until the council has confirmed it; what a session has before it waits for the session. */
    public Permission permission(Initiative initiative, Arrival arrival) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .unless(
                        !arrival.confirmation().canBeAsked()
                                && !(arrival.item() != null
                                        && arrival.confirmation() == Arrival.Confirmation.ASKED
                                        && rounds.canBeTakenBack(arrival.item())),
                        () -> new StateMoved("problem.arrival-confirmed"))
                .unless(
                        arrival.passed().isEmpty() && !place.permission(initiative).isGranted(),
                        () -> new StateMoved("problem.arrival-nothing-passed"));
    }

    @Override
    @Transactional
    public Arrival submitted(UUID id, ObjectNode sent) {
        TaskForms.Handed handed = handed(id);
        Arrival before = arrival(id);
        Initiative was = access.visible(id);
        ObjectNode answers = sent.deepCopy();
        if (!answers.hasNonNull(PHASE)) {
            // programs that know the phase as a thing to read leave it as it is
            answers.put(PHASE, Standing.of(before.phase()).name());
        }
        CorrectArrivalForm form = forms.accept(handed, answers, id, CorrectArrivalForm.class, it -> wrongDays(it, was))
                .form();
        boolean moves = form.phase().phase() != before.phase();
        turn.change(id, it -> {
            // whoever asks the council waits until this is through
            permission(it, arrival(id)).require();
            if (moves) {
                place.change(it, form.days(it), form.passed(), form.launchedOn());
            } else {
                form.passed().forEach(now -> it.decidedElsewhere(now.phase(), now.day(), days.moment(now.day())));
                if (form.launchedOn() != null) {
                    it.launchedElsewhere(form.launchedOn());
                }
            }
            return it;
        });
        boolean changed = corrections.record(id, before.passed(), form, moves ? null : was.launchedOn());
        if (moves) {
            place.execute(id, before, form);
        } else if (!changed) {
            throw new BadInput("problem.nothing-corrected");
        }
        if (before.confirmation() == Arrival.Confirmation.ASKED) {
            rounds.takeBack(Objects.requireNonNull(before.item()), form.grounds());
            ask.execute(id);
        }
        return arrival(id);
    }

    /** What lies behind happened in its order, and what is planned anew keeps the order of the plan. */
    private List<FieldError> wrongDays(Answers answers, Initiative initiative) {
        List<FieldError> errors = new ArrayList<>(PassedDays.wrong(answers));
        Function<Phase, Optional<LocalDate>> told = phase -> answers.day(planned(phase));
        SortedMap<Phase, LocalDate> ahead = new TreeMap<>();
        Stream.of(Phase.values())
                .filter(it -> answers.day("decided" + it.milestone()).isEmpty())
                .forEach(it -> told.apply(it)
                        .or(() -> Optional.of(initiative.milestone(it))
                                .filter(milestone -> !milestone.broughtIn())
                                .map(milestone -> milestone.planned()))
                        .ifPresent(day -> ahead.put(it, day)));
        MilestonePlan plan = MilestonePlan.first(ahead);
        ahead.forEach((phase, day) -> told.apply(phase)
                .ifPresent(it -> errors.addAll(dates.outOfOrder(planned(phase), plan, phase, day, false))));
        return errors;
    }

    private static String planned(Phase phase) {
        return "planned" + phase.milestone();
    }

    private Arrival arrival(UUID id) {
        return arrivals.of(id).orElseThrow(NotBroughtIn::new);
    }

    private static UUID id(@Nullable UUID about) {
        if (about == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        return about;
    }
}
