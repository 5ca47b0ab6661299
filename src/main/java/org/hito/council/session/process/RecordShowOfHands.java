package org.hito.council.session.process;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.FormDataRequest;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.item.Item;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.round.process.ChooseAmongForm;
import org.hito.council.round.process.ChooseAmongHandler;
import org.hito.council.round.process.VoteOnMilestoneHandler;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.ShownHand;
import org.hito.council.session.proceedings.ShowOfHandsRecorder;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.form.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command that records a vote by show of hands on the open agenda item of a council session. Its form has a row for
 * each member who is present and has not voted on their own device.
 */
@Order(3)
@CommandRoute(
        name = "show-of-hands",
        summary = "Record a show of hands on the open point",
        page = "/sessions/{id}/items/{number:int}/hands",
        api = "POST /api/sessions/{id}/items/{number}/show-of-hands",
        operation = "session_hands_1",
        may = "hands",
        customPage = true)
public class RecordShowOfHands implements InputCommand<PointContext, FormDataRequest, None> {

    private static final String FORM = "show-of-hands";

    /** The option for an attendee who raised no hand. */
    private static final String NOT_SHOWN = "NOT_SHOWN";

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final FormSubmission submission;
    private final ShowOfHandsRecorder hands;
    private final RoundList rounds;
    private final ChooseAmongHandler chooseAmong;
    private final VoteOnMilestoneHandler votes;
    private final People people;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final BallotSteps steps;

    RecordShowOfHands(
            DeployedForms forms,
            FormTextSource texts,
            FormSubmission submission,
            ShowOfHandsRecorder hands,
            RoundList rounds,
            ChooseAmongHandler chooseAmong,
            VoteOnMilestoneHandler votes,
            People people,
            CommunityCalendar calendar,
            JsonMapper json,
            BallotSteps steps) {
        this.forms = forms;
        this.texts = texts;
        this.submission = submission;
        this.hands = hands;
        this.rounds = rounds;
        this.chooseAmong = chooseAmong;
        this.votes = votes;
        this.people = people;
        this.calendar = calendar;
        this.json = json;
        this.steps = steps;
    }

    /** The form, with a row for each present seat that has not voted on its own device. */
    public record HandsForm(FormSchema schema, ObjectNode data, List<UUID> seats) {

        /** The read-only values: the names in the rows. */
        public ObjectNode initial() {
            ObjectNode initial = data.deepCopy();
            initial.path("hands").forEach(row -> ((ObjectNode) row).remove(List.of("vote", "chosen")));
            return initial;
        }
    }

    @Override
    public Permission permission(PointContext context) {
        return hands.permission(context);
    }

    @Override
    public None execute(PointContext context, FormDataRequest input, InputCheck check) {
        ObjectNode sent = submission.data(input, FORM);
        return record(context, form(context), sent);
    }

    public HandsForm form(PointContext context) {
        return buildForm(context.point(), free(context.session(), context.point()));
    }

    /** The form with the rows that a page showed, so that answers keep their row even if someone has voted since. */
    public HandsForm form(PointContext context, Set<UUID> rows) {
        return buildForm(
                context.point(),
                context.session().seats().stream()
                        .filter(it -> rows.contains(it.seat()))
                        .toList());
    }

    private HandsForm buildForm(AgendaPoint point, List<SessionSeat> seats) {
        DeployedForms.DeployedForm form = forms.latest(FORM);
        Item item = rounds.item(point.item());
        Choice choice = item.choice();
        FormSchema baseSchema =
                steps.addToShowOfHands(form.schema().localised(texts.of(form, LocaleContextHolder.getLocale())), item);
        FormSchema schema = choice == null
                ? votes.offered(votes.offered(baseSchema, point.item(), "everybody"), point.item(), "hands.vote")
                        .conditionallyRequiring("grounds")
                : among(baseSchema, rounds.last(point.item()).map(Round::choice).orElseThrow());
        Map<UUID, PersonView> known = people.all(
                seats.stream().map(SessionSeat::person).filter(Objects::nonNull).collect(Collectors.toSet()));
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("hands");
        for (SessionSeat seat : seats) {
            PersonView person = known.get(seat.person());
            ObjectNode row = rows.addObject()
                    .put(
                            "name",
                            person == null ? seat.institution() : seat.institution() + " · " + person.displayName());
            point.hands().stream()
                    .filter(it -> it.seat().equals(seat.seat()))
                    .findFirst()
                    .ifPresent(it -> put(it, row, choice));
        }
        return new HandsForm(
                seats.isEmpty() ? schema : schema.withRows("hands", seats.size()),
                data,
                seats.stream().map(SessionSeat::seat).toList());
    }

    private @Nullable Choice choice(AgendaPoint point) {
        return rounds.item(point.item()).choice();
    }

    /** Adapts the form to a choice: it asks for options, and has no reasons or conditions. */
    private FormSchema among(FormSchema baseSchema, ChoiceCount count) {
        Choice choice = count.choice();
        List<FormOption> options =
                Objects.requireNonNull(chooseAmong.prefill(count).options().get("options"));
        List<FormOption> exceptions = new ArrayList<>(options);
        baseSchema.field("hands.vote").stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.value().equals(NOT_SHOWN))
                .forEach(exceptions::add);
        FormSchema one = baseSchema
                .withChoice("everybody", options)
                .withChoice("hands.vote", exceptions)
                .hiding("grounds", "=true")
                .hiding("conditions", "=true");
        return choice.places() == 1
                ? one
                : one.withChoice("hands.chosen", options)
                        .hiding("hands.chosen", "=false")
                        .hiding("hands.vote", "=true")
                        .hiding("everybody", "=true");
    }

    /** Checks that no row marks more options than there are places, or an option together with a blank vote. */
    private List<FieldError> marks(ShowOfHandsForm form, @Nullable Choice choice) {
        List<ShowOfHandsForm.Hand> rows = Optional.ofNullable(form.hands()).orElse(List.of());
        return choice == null || choice.places() == 1
                ? List.of()
                : IntStream.range(0, rows.size())
                        .boxed()
                        .flatMap(row ->
                                chooseAmong
                                        .check(new ChooseAmongForm(
                                                choice.places(),
                                                null,
                                                rows.get(row).chosen()))
                                        .stream()
                                        .map(it -> new FieldError(
                                                "hands[" + row + "]." + it.field(), it.code(), it.args())))
                        .toList();
    }

    /** Prefills a hand recorded earlier; multiple marks must be entered again. */
    private static void put(ShownHand hand, ObjectNode row, @Nullable Choice choice) {
        if (choice == null || choice.places() == 1) {
            row.put("vote", value(hand, choice));
        }
    }

    private static String value(ShownHand hand, @Nullable Choice choice) {
        if (choice == null) {
            return hand.vote().name();
        }
        return hand.option() == null ? ChooseAmongForm.BLANK : String.valueOf(hand.option());
    }

    /**
     * Validates and records the hands. The caller has locked the session and checked the permission.
     *
     * @param handsForm the form that was filled in
     */
    public None record(PointContext context, HandsForm handsForm, ObjectNode sent) {
        Session session = context.session();
        AgendaPoint point = context.point();
        ObjectNode accepted = submission
                .accept(handsForm.schema(), sent, handsForm.initial(), null)
                .data();
        ShowOfHandsForm form = json.treeToValue(accepted, ShowOfHandsForm.class);
        Choice choice = choice(point);
        boolean choosing = choice != null;
        submission.rejectIfInvalid(handsForm.schema(), marks(form, choice));
        Set<UUID> free = free(session, point).stream().map(SessionSeat::seat).collect(Collectors.toSet());
        submission.rejectIfInvalid(handsForm.schema(), staleRows(handsForm, form, free));
        Map<UUID, String> shown = shown(handsForm, form, free);
        submission.rejectIfInvalid(handsForm.schema(), check(form, shown.values(), choosing));
        hands.record(
                session,
                point,
                shown.entrySet().stream()
                        .map(it -> new ShowOfHandsRecorder.Hand(
                                it.getKey(),
                                choosing ? chosen(it.getValue()) : ballotContent(form, Vote.valueOf(it.getValue()))))
                        .toList());
        return None.NONE;
    }

    /** The seats whose hand may be recorded. */
    private List<SessionSeat> free(Session session, AgendaPoint point) {
        if (point.round() == null) {
            return List.of();
        }
        Round round = rounds.all(List.of(point.round())).get(0);
        return session.seats().stream()
                .filter(it -> ShowOfHandsRecorder.permission(it, point, round).isGranted())
                .toList();
    }

    /**
     * Returns each seat's vote: the one in its row or else the common one, which applies to all present seats that may vote
     * and have not voted.
     */
    private static Map<UUID, String> shown(HandsForm handsForm, ShowOfHandsForm form, Set<UUID> free) {
        Map<UUID, String> shown = new LinkedHashMap<>();
        for (int i = 0; i < handsForm.seats().size(); i++) {
            UUID seat = handsForm.seats().get(i);
            String noted = noted(form, i);
            String vote = noted == null ? form.everybody() : noted;
            if (vote != null && !vote.equals(NOT_SHOWN) && free.contains(seat)) {
                shown.put(seat, vote);
            }
        }
        return shown;
    }

    /**
     * Reports an error on each row whose member has voted or left since the form was opened, so that the other rows retain
     * their input.
     */
    private static List<FieldError> staleRows(HandsForm handsForm, ShowOfHandsForm form, Set<UUID> free) {
        return IntStream.range(0, handsForm.seats().size())
                .filter(it -> !free.contains(handsForm.seats().get(it)))
                .filter(it -> noted(form, it) != null && !NOT_SHOWN.equals(noted(form, it)))
                .mapToObj(it -> new FieldError("hands[" + it + "].vote", "option", Map.of("kind", "hand-overtaken")))
                .toList();
    }

    private static @Nullable String noted(ShowOfHandsForm form, int row) {
        List<ShowOfHandsForm.Hand> rows = Optional.ofNullable(form.hands()).orElse(List.of());
        return row < rows.size() ? rows.get(row).noted() : null;
    }

    private List<FieldError> check(ShowOfHandsForm form, Collection<String> shown, boolean choosing) {
        if (shown.isEmpty()) {
            return List.of(FieldError.of("hands", "required"));
        }
        return choosing
                ? List.of()
                : check(form, shown.stream().map(Vote::valueOf).collect(Collectors.toSet()));
    }

    private List<FieldError> check(ShowOfHandsForm form, Set<Vote> shown) {
        List<FieldError> errors = new ArrayList<>();
        if (grounds(form) == null && shown.stream().anyMatch(Vote::needsGrounds)) {
            errors.add(FieldError.of("grounds", "required"));
        }
        List<ShowOfHandsForm.Row> conditions =
                Optional.ofNullable(form.conditions()).orElse(List.of());
        if (conditions.isEmpty() && shown.contains(Vote.APPROVE_WITH_CONDITIONS)) {
            errors.add(FieldError.of("conditions", "required"));
        }
        for (int i = 0; i < conditions.size(); i++) {
            if (calendar.past(conditions.get(i).due())) {
                errors.add(FieldError.notBefore("conditions[" + i + "].due", calendar.today()));
            }
        }
        return errors;
    }

    private static BallotContent chosen(String options) {
        return BallotContent.choosing(Stream.of(options.split(ShowOfHandsForm.SEVERAL))
                .filter(it -> !it.equals(ChooseAmongForm.BLANK))
                .map(Integer::valueOf)
                .toList());
    }

    private static BallotContent ballotContent(ShowOfHandsForm form, Vote vote) {
        List<ShowOfHandsForm.Row> conditions =
                Optional.ofNullable(form.conditions()).orElse(List.of());
        return new BallotContent(
                        vote,
                        vote.needsGrounds() ? grounds(form) : null,
                        vote == Vote.APPROVE_WITH_CONDITIONS
                                ? conditions.stream()
                                        .map(it -> new Condition(it.text().strip(), it.due()))
                                        .toList()
                                : List.of())
                .withSteps(BallotSteps.named(form.steps()));
    }

    private static @Nullable String grounds(ShowOfHandsForm form) {
        String grounds = form.grounds();
        return grounds == null || grounds.isBlank() ? null : grounds.strip();
    }
}
