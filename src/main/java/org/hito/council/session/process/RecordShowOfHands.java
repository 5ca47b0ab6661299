package org.hito.council.session.process;

import java.util.ArrayList;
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
import org.hito.council.round.Ballot;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.AdoptedConditions;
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
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.form.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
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
    private final AdoptedConditions adopted;
    private final MessageSource messages;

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
            BallotSteps steps,
            AdoptedConditions adopted,
            MessageSource messages) {
        this.adopted = adopted;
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
        this.messages = messages;
    }

    /** The form, with a row for each present seat that has not voted on its own device. */
    public record HandsForm(FormSchema schema, ObjectNode data, List<UUID> seats) {

        /** The read-only values: the names in the rows. */
        public ObjectNode initial() {
            ObjectNode initial = data.deepCopy();
            initial.path("hands").forEach(row -> ((ObjectNode) row).retain("name"));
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
        FormSchema baseSchema = form.schema().localised(texts.of(form, LocaleContextHolder.getLocale()));
        Map<UUID, PersonView> known = people.all(
                seats.stream().map(SessionSeat::person).filter(Objects::nonNull).collect(Collectors.toSet()));
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("hands");
        List<UUID> ids = seats.stream().map(SessionSeat::seat).toList();
        List<FormOption> names = new ArrayList<>();
        for (SessionSeat seat : seats) {
            PersonView person = known.get(seat.person());
            String name = person == null ? seat.institution() : seat.institution() + " · " + person.displayName();
            names.add(new FormOption(String.valueOf(rows.size()), name));
            rows.addObject().put("name", name);
        }
        FormSchema schema = choice == null
                ? withReasons(baseSchema, item, names)
                : among(baseSchema, rounds.last(point.item()).map(Round::choice).orElseThrow());
        if ((choice == null || choice.places() == 1)
                && schema.field("hands.chosen").isPresent()) {
            // A list shows the help of its hidden columns too.
            schema = schema.withHelp("hands.chosen", "");
        }
        stored(point, ids).forEach((row, ballot) -> put(ballot, (ObjectNode) rows.get(row), choice));
        return new HandsForm(seats.isEmpty() ? schema : schema.withRows("hands", seats.size()), data, ids);
    }

    /** The fields are added to the deployed form, so that a chamber's copy has them too. */
    private FormSchema withReasons(FormSchema deployed, Item item, List<FormOption> names) {
        String needsNoGrounds = Stream.of(Vote.values())
                .filter(Vote::needsGrounds)
                .map(it -> "vote != \"" + it + "\"")
                .collect(Collectors.joining(" and ", "=", ""));
        FormSchema form = votes.offered(votes.offered(deployed, item.id(), "everybody"), item.id(), "hands.vote")
                .allowingEmpty("grounds")
                .withCopyInRows("grounds", "hands", needsNoGrounds)
                .withCopyInRows("conditions", "hands", "=vote != \"APPROVE_WITH_CONDITIONS\"")
                .conditionallyRequiring("hands.grounds")
                .conditionallyRequiring("hands.conditions");
        for (String key : List.of("grounds", "conditions")) {
            if (form.field(key).isPresent()) {
                form = form.withLabel(key, text(key)).withHelp(key, text("hint"));
            }
        }
        return steps.addToShowOfHands(adopted.addToShowOfHands(form, item.id()), item)
                .withChecklist(HandReasons.SHARED_BY, text("by"), names);
    }

    private String text(String key) {
        return messages.getMessage("council.session.hands.shared." + key, null, LocaleContextHolder.getLocale());
    }

    /** The hands that still count, by row. A ballot that a member cast herself is never among them. */
    private Map<Integer, BallotContent> stored(AgendaPoint point, List<UUID> seats) {
        Map<Integer, BallotContent> stored = new LinkedHashMap<>();
        for (Round round : rounds.all(Stream.ofNullable(point.round()).toList())) {
            for (ShownHand hand : point.hands()) {
                Ballot ballot = round.seat(hand.seat()).counted();
                if (ballot != null && hand.stillCounts(ballot) && seats.contains(hand.seat())) {
                    stored.put(seats.indexOf(hand.seat()), ballot.content());
                }
            }
        }
        return stored;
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

    private void put(BallotContent ballot, ObjectNode row, @Nullable Choice choice) {
        if (choice != null) {
            List<String> marks = ballot.chosen().isEmpty()
                    ? List.of(ChooseAmongForm.BLANK)
                    : ballot.chosen().stream().map(String::valueOf).toList();
            boolean one = choice.places() == 1;
            row.set(one ? "vote" : "chosen", json.valueToTree(one ? marks.get(0) : marks));
            return;
        }
        row.put("vote", ballot.vote().name());
        if (ballot.grounds() != null) {
            row.put("grounds", ballot.grounds());
        }
        ballot.conditions()
                .forEach(it -> row.withArrayProperty("conditions")
                        .addObject()
                        .put("text", it.text())
                        .put("due", it.due().toString()));
        ballot.steps().forEach(it -> row.withArrayProperty(BallotSteps.KEY).add(it));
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
        submission.rejectIfInvalid(handsForm.schema(), marks(form, choice));
        Set<UUID> free = free(session, point).stream().map(SessionSeat::seat).collect(Collectors.toSet());
        Map<Integer, BallotContent> stored = stored(point, handsForm.seats());
        submission.rejectIfInvalid(handsForm.schema(), refusedRows(handsForm, form, free, stored.keySet()));
        Map<Integer, String> shown = shown(handsForm, form, free);
        if (shown.isEmpty()) {
            submission.rejectIfInvalid(handsForm.schema(), List.of(FieldError.of("hands", "required")));
        }
        Map<Integer, BallotContent> ballots = new LinkedHashMap<>();
        if (choice == null) {
            HandReasons reasons = new HandReasons(
                    form, shown, stored, adopted.tickedForHands(point.item(), form.adopt()), calendar.today());
            submission.rejectIfInvalid(handsForm.schema(), reasons.errors());
            ballots.putAll(reasons.ballots());
        } else {
            shown.forEach((row, options) -> ballots.put(row, chosen(options)));
        }
        // An unchanged row keeps who recorded it and when, and any objection to it.
        hands.record(
                session,
                point,
                ballots.entrySet().stream()
                        .filter(it -> !it.getValue().equals(stored.get(it.getKey())))
                        .map(it ->
                                new ShowOfHandsRecorder.Hand(handsForm.seats().get(it.getKey()), it.getValue()))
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
     * Returns each row's vote: its own or else the common one, which applies to all present seats that may vote
     * and have not voted.
     */
    private static Map<Integer, String> shown(HandsForm handsForm, ShowOfHandsForm form, Set<UUID> free) {
        Map<Integer, String> shown = new LinkedHashMap<>();
        for (int i = 0; i < handsForm.seats().size(); i++) {
            UUID seat = handsForm.seats().get(i);
            String noted = form.hand(i).noted();
            String vote = noted == null ? form.everybody() : noted;
            if (vote != null && !vote.equals(NOT_SHOWN) && free.contains(seat)) {
                shown.put(i, vote);
            }
        }
        return shown;
    }

    /**
     * Reports an error on each row whose member has voted or left since the form was opened, so that the other rows retain
     * their input. A hand that is recorded can be changed, but not taken back.
     */
    private static List<FieldError> refusedRows(
            HandsForm handsForm, ShowOfHandsForm form, Set<UUID> free, Set<Integer> stored) {
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < handsForm.seats().size(); i++) {
            String noted = form.hand(i).noted();
            boolean isFree = free.contains(handsForm.seats().get(i));
            if (NOT_SHOWN.equals(noted) ? isFree && stored.contains(i) : noted != null && !isFree) {
                errors.add(HandReasons.error("hands[" + i + "].vote", isFree ? "hand-recorded" : "hand-overtaken"));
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
}
