package org.hito.council.session.process;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.insession.AgendaVoteTransfers.Titled;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionId;
import org.hito.council.session.SessionType;
import org.hito.council.session.agenda.DefaultAgendas;
import org.hito.council.session.agenda.DefaultAgendas.AgendaTemplate;
import org.hito.council.session.agenda.DisputeAgendas;
import org.hito.council.session.agenda.DisputeAgendas.Disputed;
import org.hito.council.session.agenda.MinutesAwaitingApproval;
import org.hito.council.session.agenda.NamedAgendas;
import org.hito.council.session.agenda.NamedAgendas.NamedAgenda;
import org.hito.council.session.agenda.NewMatter;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.agenda.SessionTexts;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proposal.WaitingMatters;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Convenes a session from the form that a chair or a secretary has filled in. */
@CommandRoute(
        name = "convene-session",
        summary = "Convene a session of a body",
        page = "/bodies/{id}/sessions/new",
        api = "POST /api/sessions",
        operation = "session_convene",
        status = HttpStatus.CREATED,
        customPage = true)
@CommandForm(title = "council.session.convene", subjectField = "body")
public class ConveneSessionCommand
        implements FormCommand<ConveneSessionCommand.Convenable, SessionId>,
                SubjectLoader<ConveneSessionCommand.Convenable> {

    /**
     * @param bodies the bodies that the user may convene; if the request names one, it is the only one
     * @param agenda the saved agenda that the form starts with, or null for the body's usual one
     * @param disputed the disputed decisions of the first body, read once
     */
    public record Convenable(List<Body> bodies, @Nullable AgendaTemplate agenda, Supplier<List<Disputed>> disputed) {}

    private static final String MORNING = "09:00";

    private final ConveneSession convene;
    private final SessionAccess access;
    private final NoticePeriod noticePeriod;
    private final WaitingMatters matters;
    private final DefaultAgendas defaultAgendas;
    private final NamedAgendas agendas;
    private final MinutesAwaitingApproval minutesAwaitingApproval;
    private final SessionTexts sessionTexts;
    private final Bodies bodies;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final ConveneWarnings warnings;
    private final DisputeAgendas disputes;

    ConveneSessionCommand(
            ConveneSession convene,
            SessionAccess access,
            NoticePeriod noticePeriod,
            WaitingMatters matters,
            DefaultAgendas defaultAgendas,
            NamedAgendas agendas,
            MinutesAwaitingApproval minutesAwaitingApproval,
            SessionTexts sessionTexts,
            Bodies bodies,
            People people,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            ConveneWarnings warnings,
            DisputeAgendas disputes) {
        this.convene = convene;
        this.access = access;
        this.noticePeriod = noticePeriod;
        this.matters = matters;
        this.defaultAgendas = defaultAgendas;
        this.agendas = agendas;
        this.minutesAwaitingApproval = minutesAwaitingApproval;
        this.sessionTexts = sessionTexts;
        this.bodies = bodies;
        this.people = people;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.warnings = warnings;
        this.disputes = disputes;
    }

    /** The id is that of a body, or of one of its saved agendas. */
    @Override
    public Convenable find(Target target) {
        UUID about = Ids.find(target.text("id")).orElse(null);
        Optional<NamedAgenda> named = Optional.ofNullable(about).flatMap(agendas::find);
        UUID wanted = named.map(NamedAgenda::body).orElse(about);
        List<Body> convenable = bodies.all().stream()
                .filter(it -> wanted == null || it.id().equals(wanted))
                .filter(access::convenes)
                .sorted(Comparator.comparing(Body::advisory))
                .toList();
        return new Convenable(
                convenable,
                named.map(NamedAgenda::agenda).orElse(null),
                SingletonSupplier.of(() -> disputes.of(convenable.getFirst().id())));
    }

    @Override
    public String page(Convenable convenable) {
        return "/bodies/" + convenable.bodies().get(0).id();
    }

    @Override
    public Permission permission(Convenable convenable) {
        return Permission.granted()
                .unless(convenable.bodies().isEmpty(), () -> new NotAllowed("problem.not-convening"));
    }

    @Override
    public FormPrefill prefill(Convenable convenable) {
        Body body = convenable.bodies().get(0);
        List<Titled> waiting = matters.of(body.id());
        List<PersonView> secretaries = secretaries(body);
        ObjectNode data = json.createObjectNode()
                .put("body", body.id().toString())
                .put("date", noticePeriod.firstDay(body.rule()).toString())
                .put("time", MORNING)
                .put("notice", sessionTexts.notice());
        secretaries.stream().findFirst().ifPresent(it -> data.put("secretary", it.username()));
        List<MinutesAwaitingApproval.Draft> minutes = minutesAwaitingApproval.of(body.id());
        List<String> proposed = Stream.concat(
                        minutes.stream()
                                .filter(MinutesAwaitingApproval.Draft::shared)
                                .map(MinutesAwaitingApproval.Draft::minutes),
                        waiting.stream().filter(it -> !it.running()).map(Titled::id))
                .map(UUID::toString)
                .toList();
        if (!proposed.isEmpty()) {
            ArrayNode all = data.putArray("items");
            proposed.forEach(all::add);
        }
        Optional.ofNullable(convenable.agenda())
                .or(() -> defaultAgendas.of(body.id()))
                .or(() -> body.advisory() ? Optional.of(advisoryAgenda()) : Optional.empty())
                .ifPresent(it -> propose(it, waiting, data));
        return new FormPrefill(
                data,
                Map.of(
                        "bodies",
                        convenable.bodies().stream()
                                .map(it -> new FormOption(it.id().toString(), it.name()))
                                .toList(),
                        "items",
                        Stream.concat(
                                        minutes.stream().map(ConveneSessionCommand::first),
                                        matters.options(waiting).stream())
                                .toList(),
                        "disputes",
                        convenable.disputed().get().stream()
                                .map(Disputed::option)
                                .toList(),
                        "secretaries",
                        secretaries.stream()
                                .map(it -> new FormOption(it.username(), it.displayName()))
                                .toList()),
                null,
                Map.of("urgency", "=" + onTime(body)),
                help(body));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Convenable convenable) {
        boolean undisputed = form.schema()
                .field("others.ratifies")
                .filter(it -> it.options().isEmpty())
                .isPresent();
        return matters.oldestOnly(
                undisputed ? form.withSchema(form.schema().without("others.ratifies")) : form, "items");
    }

    /** The subjects that the method gives to an advisory council. */
    private AgendaTemplate advisoryAgenda() {
        ArrayNode points = json.createArrayNode();
        Stream.of("advisory.agenda.plan", "advisory.agenda.indicators", "advisory.agenda.strategy")
                .map(key -> texts.getMessage(key, null, LocaleContextHolder.getLocale()))
                .forEach(title -> points.addObject().put("title", title));
        return new AgendaTemplate(points, true);
    }

    /** The help texts: the rule's notice period and how members learn of the session. */
    private Map<String, String> help(Body body) {
        Locale language = LocaleContextHolder.getLocale();
        String days = texts.getMessage(
                "council.session.notice-days", new Object[] {body.rule().noticeDays()}, language);
        Map<String, String> help = new HashMap<>(Map.of("date", days));
        String notice = sessionTexts.byMail() ? "council.session.also-mail" : "council.session.no-mail";
        help.put("notice", texts.getMessage(notice, null, language));
        if (body.advisory()) {
            help.put("items", texts.getMessage("advisory.convene.items", null, language));
            help.put("others", texts.getMessage("advisory.convene.others", null, language));
            help.put("others.text", texts.getMessage("advisory.convene.text", null, language));
        }
        return help;
    }

    /** Prefills the saved agenda's items, except those still pending from the last session. */
    private static void propose(AgendaTemplate agenda, List<Titled> waiting, ObjectNode data) {
        ArrayNode others = data.putArray("others");
        agenda.points()
                .forEach(point -> Optional.of(point)
                        .filter(it -> waiting.stream()
                                .noneMatch(item ->
                                        item.title().equals(it.path("title").asString(""))))
                        .ifPresent(others::add));
        if (others.isEmpty()) {
            data.remove("others");
        }
        data.put("anyOther", agenda.anyOther());
    }

    /**
     * The condition that hides the reason for short notice. It is shown only to a user who may shorten the notice, and only
     * for a date that needs it.
     */
    private String onTime(Body body) {
        return mayShorten(body) ? "date >= \"" + noticePeriod.earliest(body.rule()) + "\"" : "true";
    }

    private boolean mayShorten(Body body) {
        return body.rule().shortNotice() && access.chairs(body.id());
    }

    private static FormOption first(MinutesAwaitingApproval.Draft draft) {
        return new FormOption(draft.minutes().toString(), draft.title());
    }

    /**
     * A secretary who convenes takes the minutes; a chair names who does. The person who presides cannot also be the
     * secretary.
     */
    private List<PersonView> secretaries(Body body) {
        List<PersonView> everybody = access.minuteTakers(body);
        List<PersonView> free = everybody.stream()
                .filter(it -> !access.presides(body.id(), it.id()))
                .toList();
        List<PersonView> all = free.isEmpty() ? everybody : free;
        UUID me = people.current().id();
        List<PersonView> self = all.stream().filter(it -> it.id().equals(me)).toList();
        return self.isEmpty() || body.advisory() ? all : self;
    }

    @Override
    public String location(SessionId session) {
        return "/api/sessions/" + session.id();
    }

    @Override
    public SessionId execute(Convenable convenable, FormInput input) {
        dropUnneededUrgency(input.form(), input.raw());
        ConveneSessionForm form = input.validate(ConveneSessionForm.class, this::check);
        UUID body = UUID.fromString(form.body());
        warnings.of(convenable.bodies().get(0), form.date().toString(), form.time())
                .forEach(PlausibilityWarnings::add);
        UUID session = convene.execute(new ConveneSession.Plan(
                body,
                people.findByUsername(form.secretary()).map(PersonView::id).orElseThrow(),
                calendar.at(form.date(), LocalTime.parse(form.time())),
                form.minutes(),
                form.mode(),
                form.place().strip(),
                form.notice().strip(),
                Optional.ofNullable(form.items()).orElse(List.of()).stream()
                        .map(UUID::fromString)
                        .toList(),
                Optional.ofNullable(form.others()).orElse(List.of()).stream()
                        .map(it -> other(it, convenable.disputed().get()))
                        .toList(),
                form.urgency(),
                Boolean.TRUE.equals(form.anyOther()),
                Objects.requireNonNullElse(form.type(), SessionType.ORDINARY)));
        if (Boolean.TRUE.equals(form.keepAgenda())) {
            defaultAgendas.save(body, agenda(input, form));
        }
        nonBlank(form.agendaName()).ifPresent(name -> agendas.save(body, name, agenda(input, form)));
        return new SessionId(session);
    }

    private static AgendaTemplate agenda(FormInput input, ConveneSessionForm form) {
        ArrayNode points = input.data().withArray("others").deepCopy();
        points.forEach(it -> it.asObject().remove("ratifies"));
        return new AgendaTemplate(points, Boolean.TRUE.equals(form.anyOther()));
    }

    /** Clients may send reasons for short notice even if the notice is long enough. These are ignored. */
    private static void dropUnneededUrgency(TaskForms.PreparedForm preparedForm, ObjectNode sent) {
        if (preparedForm
                .schema()
                .field("urgency")
                .filter(it -> it.isHiddenBy(sent))
                .isPresent()) {
            sent.remove("urgency");
        }
    }

    private static NewMatter other(ConveneSessionForm.Other row, List<Disputed> disputed) {
        return new NewMatter(
                row.title().strip(),
                nonBlank(row.text()).orElse(""),
                Boolean.TRUE.equals(row.onlyInSession()),
                Boolean.TRUE.equals(row.heard()),
                Boolean.TRUE.equals(row.before()),
                false,
                nonBlank(row.presenter()).orElse(null),
                row.minutes(),
                Boolean.TRUE.equals(row.secret()),
                Optional.ofNullable(row.ratifies())
                        .or(() -> proposedAs(row.title(), disputed))
                        .orElse(null));
    }

    /** A chamber's own form may lack the field that names the decision. */
    private static Optional<UUID> proposedAs(String title, List<Disputed> disputed) {
        return disputed.stream()
                .filter(it -> it.proposedTitle().equals(title.strip()))
                .map(Disputed::round)
                .findFirst();
    }

    private static Optional<String> nonBlank(@Nullable String typed) {
        return Optional.ofNullable(typed).map(String::strip).filter(it -> !it.isEmpty());
    }

    /** Cross-field checks on the individually valid answers, so that the user can correct all errors at once. */
    private List<FieldError> check(Answers answers) {
        Body body = answers.text("body").map(UUID::fromString).map(bodies::get).orElse(null);
        if (body == null) {
            return List.of();
        }
        List<FieldError> errors = new ArrayList<>();
        answers.day("date").ifPresent(it -> errors.addAll(tooEarly(body, it, answers)));
        if (answers.text("secretary")
                .flatMap(people::findByUsername)
                .filter(it -> access.presides(body.id(), it.id()))
                .isPresent()) {
            errors.add(FieldError.byRule("secretary", "presides"));
        }
        List<Answers> others = answers.rows("others");
        if (answers.data().path("items").isEmpty() && others.isEmpty()) {
            errors.add(FieldError.of("others", "required"));
        }
        for (int i = 0; i < others.size(); i++) {
            Answers other = others.get(i);
            if (!body.advisory()
                    && !other.data().path("heard").asBoolean(false)
                    && nonBlank(other.text("text").orElse(null)).isEmpty()) {
                errors.add(new FieldError("others[" + i + "].text", "required", Map.of("kind", "asked-or-heard")));
            }
            if (other.data().path("secret").asBoolean(false) && !body.rule().secretBallot()) {
                errors.add(FieldError.byRule("others[" + i + "].secret", "never-secret"));
            }
        }
        return errors;
    }

    private List<FieldError> tooEarly(Body body, LocalDate day, Answers answers) {
        LocalDate first = noticePeriod.earliest(body.rule());
        if (!day.isBefore(first)) {
            return List.of();
        }
        boolean mayShorten = mayShorten(body);
        if (!mayShorten || day.isBefore(calendar.today())) {
            FieldError wrong = FieldError.notBefore("date", mayShorten ? calendar.today() : first);
            return List.of(mayShorten ? wrong : wrong.byRule());
        }
        return nonBlank(answers.text("urgency").orElse(null)).isEmpty()
                ? List.of(FieldError.of("urgency", "required"))
                : List.of();
    }
}
