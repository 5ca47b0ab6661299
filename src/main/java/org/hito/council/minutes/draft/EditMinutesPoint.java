package org.hito.council.minutes.draft;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.FormVersion;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.body.Bodies;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.RewordMinutes;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.actionitem.ActionItemDetails;
import org.hito.council.minutes.actionitem.SyncActionItems;
import org.hito.council.minutes.comment.PointComments;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command with which the chair or secretary edits an agenda item in draft minutes: its title, its discussion and
 * the agreed tasks. It never overwrites a newer edit that the user has not seen.
 */
@Order(4)
@CommandRoute(
        name = "word-point",
        summary = "Edit a point of draft minutes; `over` is the id of the version that you read",
        page = "/minutes/{id}/points/{number:int}",
        operation = "draft_word",
        query = "over",
        may = "word",
        notice = "council.draft.worded")
@CommandForm(title = "council.draft.word")
public class EditMinutesPoint
        implements FormCommand<MinutesContext, DraftId>, SubjectLoader<MinutesContext>, Edit<MinutesContext> {

    private static final String BY_POINT_ID = "byPointId";
    private static final String RECOMMENDATIONS = "recommendations";

    private final StartDrafts drafts;
    private final MinutesDraftService draftService;
    private final DraftTable table;
    private final SyncActionItems syncActionItems;
    private final ActionItemAssignees assignees;
    private final People accounts;
    private final JsonMapper json;
    private final MinutesContext.Loader loader;
    private final PointComments comments;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final Bodies bodies;

    EditMinutesPoint(
            StartDrafts drafts,
            MinutesDraftService draftService,
            DraftTable table,
            SyncActionItems syncActionItems,
            ActionItemAssignees assignees,
            People accounts,
            JsonMapper json,
            MinutesContext.Loader loader,
            PointComments comments,
            CurrentUser currentUser,
            Clock clock,
            Bodies bodies) {
        this.drafts = drafts;
        this.draftService = draftService;
        this.table = table;
        this.syncActionItems = syncActionItems;
        this.assignees = assignees;
        this.accounts = accounts;
        this.json = json;
        this.loader = loader;
        this.comments = comments;
        this.currentUser = currentUser;
        this.clock = clock;
        this.bodies = bodies;
    }

    @Override
    public MinutesContext find(Target target) {
        return loader.find(resolve(target));
    }

    @Override
    public MinutesContext lock(Target target) {
        return loader.lock(resolve(target));
    }

    /** The form API identifies a point by its own id, the other routes by minutes and number. */
    private Target resolve(Target target) {
        if (!target.text("number").isEmpty()) {
            return target;
        }
        DraftPoint point = draftService.point(target.id("problem.point-not-found"));
        return Target.of(point.minutes()).with("number", point.number()).with(BY_POINT_ID, true);
    }

    @Override
    public String page(MinutesContext context) {
        return loader.page(context) + "/draft";
    }

    @Override
    public String title(MinutesContext context) {
        return context.minutes()
                .in(LocaleContextHolder.getLocale().getLanguage())
                .title();
    }

    @Override
    public Permission permission(MinutesContext context) {
        return context.editor();
    }

    @Override
    public ChangeLog changes(MinutesContext context) {
        return ChangeLog.of(AuditStream.body(context.minutes().body()), CouncilAuditEvents.MINUTES_WORDED)
                .about(context.minutes().id(), context.pointNumber());
    }

    @Override
    public boolean isStored(MinutesContext context) {
        return draftService.point(context).wording() != null;
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return draftService.editable(context);
    }

    @Override
    public FormPrefill prefill(MinutesContext context) {
        DraftPoint point = draftService.point(context);
        ObjectNode data = json.createObjectNode()
                .put("title", draftService.localisedTitle(point, LocaleContextHolder.getLocale()));
        if (point.wording() != null) {
            data.put("discussed", point.wording().discussed());
            if (!point.wording().recommendations().isEmpty()) {
                data.put(RECOMMENDATIONS, point.wording().recommendations());
            }
        }
        List<PersonView> all = assignees.of(context.minutes());
        Map<UUID, String> usernames = all.stream().collect(Collectors.toMap(PersonView::id, PersonView::username));
        ArrayNode tasks = data.putArray("tasks");
        syncActionItems.of(point.minutes()).stream()
                .filter(it -> it.point() == point.number())
                .map(ActionItem::what)
                .forEach(it -> tasks.add(row(it, usernames)));
        return new FormPrefill(
                data,
                Map.of(
                        "people",
                        all.stream()
                                .map(it -> new FormOption(it.username(), it.displayName()))
                                .toList()));
    }

    /** Each wording has its own saved draft. The form API takes the wording from the topic that its caller sends. */
    @Override
    public PreparedForm adjust(PreparedForm complete, MinutesContext context) {
        PreparedForm form = bodies.get(context.minutes().body()).advisory()
                ? complete
                : complete.withSchema(complete.schema().without(RECOMMENDATIONS));
        if (context.target().variables().containsKey(BY_POINT_ID)) {
            return form;
        }
        DraftPoint point = draftService.point(context);
        return form.on(new StartFormSubject(point.id(), point.wordingId()));
    }

    /** Resumes a saved draft, even if someone else has edited the point since. */
    @Override
    public PreparedForm preselect(PreparedForm form, MinutesContext context, Target target) {
        return forEachWording(draftService.point(context), form)
                .filter(drafts::exists)
                .findFirst()
                .orElse(form);
    }

    /** Shows the comments on the point. After a conflict, the page also shows the current wording. */
    @Override
    public CommandFormLayout layout(CommandFormLayout standard, MinutesContext context, Model model) {
        DraftPoint point = draftService.point(context);
        model.addAttribute("before", "council/draft :: said");
        model.addAttribute("said", comments.on(point));
        if (point.wording() != null) {
            model.addAttribute("beside", "council/draft :: theirs");
            model.addAttribute("theirs", point.wording());
        }
        return standard.about(draftService.localisedTitle(point, LocaleContextHolder.getLocale()));
    }

    @Override
    public DraftId execute(MinutesContext context, FormInput input) {
        WordPointForm form = input.validate(WordPointForm.class, EditMinutesPoint::wrong);
        DraftPoint point = draftService.point(context);
        DraftPoint.Wording last = point.wording();
        // A form with a version has been checked field by field already.
        if (last != null && FormVersion.sent().isEmpty() && !last.id().equals(wordingRead(context.target()))) {
            String author = accounts.find(last.by())
                    .map(PersonView::displayName)
                    .orElse(last.by().toString());
            throw StateConflict.harmless("problem.point-worded-meanwhile", author);
        }
        save(context.minutes(), point, form);
        forEachWording(point, input.form()).forEach(drafts::drop);
        return new DraftId(point.minutes());
    }

    @Override
    public Redirect redirect(MinutesContext context, DraftId result, Redirect standard) {
        return standard.to(standard.path() + "#point-" + context.pointNumber());
    }

    private void save(Minutes minutes, DraftPoint point, WordPointForm form) {
        String title = draftService.titleToStore(point, form.title().strip());
        String discussed = Objects.requireNonNullElse(form.discussed(), "").strip();
        String recommendations = Objects.requireNonNullElse(form.recommendations(), "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
        List<WordPointForm.Row> rows = Objects.requireNonNullElse(form.tasks(), List.of());
        boolean tasksChanged = syncActionItems.execute(
                minutes, point.number(), rows.stream().map(this::agreed).toList());
        DraftPoint.Wording last = point.wording();
        boolean same = title.equals(draftService.title(point))
                && discussed.equals(last == null ? "" : last.discussed())
                && recommendations.equals(last == null ? "" : last.recommendations());
        // Saving an unchanged text still counts as an answer to open comments.
        if (!tasksChanged && same && !hasOpenComments(point)) {
            return;
        }
        table.addWording(
                point.id(),
                new DraftPoint.Wording(
                        UUID.randomUUID(),
                        last == null ? 1 : last.ordinal() + 1,
                        title,
                        discussed,
                        recommendations,
                        currentUser.person(),
                        clock.instant()));
        draftService.rebuild(
                minutes,
                RewordMinutes.Change.WORDED,
                Map.of("point", point.number(), "title", title, "text", discussed, RECOMMENDATIONS, recommendations));
    }

    private boolean hasOpenComments(DraftPoint point) {
        return draftService.comments(point.minutes()).stream()
                .anyMatch(it -> it.point().equals(point.id()) && !it.answered(point));
    }

    /** The id of the wording that the user had read. The API sends it as {@code over}, the page in the form's topic. */
    private static @Nullable UUID wordingRead(Target target) {
        String over = target.parameter("over");
        return over == null
                ? StartFormSubject.of(Objects.requireNonNullElse(target.parameter("_topic"), ""))
                        .chosen()
                : Ids.find(over).orElse(null);
    }

    /** The form for each wording of the point, newest first, and then for the point before its first wording. */
    private Stream<PreparedForm> forEachWording(DraftPoint point, PreparedForm form) {
        return Stream.concat(
                table.wordings(point.id()).stream().map(it -> form.on(new StartFormSubject(point.id(), it))),
                Stream.of(form.on(new StartFormSubject(point.id(), null))));
    }

    private ObjectNode row(ActionItemDetails it, Map<UUID, String> usernames) {
        ObjectNode row = json.createObjectNode()
                .put("text", it.text())
                .put("until", it.until().toString());
        return it.person() == null ? row.put("name", it.name()) : row.put("person", usernames.get(it.person()));
    }

    /** Each task needs either a user or the name of someone without an account. */
    private static List<FieldError> wrong(Answers answers) {
        List<Answers> rows = answers.rows("tasks");
        return IntStream.range(0, rows.size())
                .filter(i ->
                        rows.get(i).text("name").filter(it -> !it.isBlank()).isPresent()
                                == rows.get(i).text("person").isPresent())
                .mapToObj(i -> new FieldError("tasks[" + i + "].person", "option", Map.of("kind", "either")))
                .toList();
    }

    private ActionItemDetails agreed(WordPointForm.Row row) {
        return new ActionItemDetails(
                row.text().strip(),
                row.person() == null
                        ? null
                        : accounts.findByUsername(row.person())
                                .map(PersonView::id)
                                .orElseThrow(),
                row.named() ? String.valueOf(row.name()).strip() : null,
                row.until());
    }
}
