package org.hito.council.session.agenda;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionWriter;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/**
 * Sets the order of an agenda, and each point's presenter, duration and kind of vote. Nobody is notified, because the
 * items stay the same.
 */
@Order(4)
@CommandRoute(
        name = "arrange-agenda",
        summary = "Set the order, presenters and durations of the agenda points",
        page = "/sessions/{id}/agenda",
        operation = "agenda_arrange",
        optionalBody = true,
        may = "arrange",
        notice = "council.agenda.arranged",
        errors = CommandRoute.Errors.ALL)
public class ArrangeAgenda
        implements InputCommand<SessionContext, AgendaOrderRequest, None>, InlineEdit<SessionContext> {

    /** @param secret null leaves the kind of vote unchanged */
    private record Wanted(
            int number,
            @Nullable String presenter,
            @Nullable Integer minutes,
            @Nullable Boolean secret) {}

    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final AgendaVoteTransfers voteTransfers;
    private final ItemTitles titles;
    private final MessageSource messages;

    ArrangeAgenda(
            SessionWriter writer,
            SessionAuditWriter auditLog,
            AgendaVoteTransfers voteTransfers,
            ItemTitles titles,
            MessageSource messages) {
        this.writer = writer;
        this.auditLog = auditLog;
        this.voteTransfers = voteTransfers;
        this.titles = titles;
        this.messages = messages;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public List<EditField> fields(SessionContext context, Target posted) {
        List<AgendaPoint> agenda = context.session().agenda();
        Set<UUID> secret =
                voteTransfers.secret(agenda.stream().map(AgendaPoint::item).toList());
        Map<String, String> names = new LinkedHashMap<>();
        Set<Integer> secretPoints = new TreeSet<>();
        List<EditField> fields = new ArrayList<>();
        for (AgendaPoint point : agenda) {
            String title = titles.say(point.title());
            names.put(String.valueOf(point.number()), title);
            if (secret.contains(point.item()) && point.status() == AgendaStatus.WAITING) {
                secretPoints.add(point.number());
            }
            fields.add(EditField.of(
                    "presenter-" + point.number(),
                    label(title, "council.agenda.presenter"),
                    point.slot().presenter()));
            fields.add(EditField.of(
                    "minutes-" + point.number(),
                    label(title, "council.agenda.minutes"),
                    point.slot().minutes()));
        }
        UnaryOperator<String> name = it -> names.getOrDefault(it, it);
        fields.add(new EditField("point", "conflict.agenda-order", List.copyOf(names.keySet()), name));
        fields.add(new EditField("secret", "council.secret", secretPoints, name));
        return fields;
    }

    @Override
    public ChangeLog changes(SessionContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.session().body()),
                        CouncilAuditEvents.AGENDA_ARRANGED,
                        CouncilAuditEvents.POINT_ADDED)
                .about(context.session().id());
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.notEnded().and(context.noPointOpen());
    }

    @Override
    public None execute(SessionContext context, AgendaOrderRequest input, InputCheck check) {
        List<Wanted> wanted = read(input, check);
        check.validate();
        Session session = context.session();
        Set<Integer> numbers =
                session.agenda().stream().map(AgendaPoint::number).collect(Collectors.toSet());
        Set<Integer> named = new HashSet<>();
        if (!wanted.stream().allMatch(it -> named.add(it.number())) || !named.equals(numbers)) {
            throw StateConflict.harmless("problem.agenda-other-points");
        }
        List<AgendaPoint> agenda = new ArrayList<>();
        for (Wanted point : wanted) {
            agenda.add(session.point(point.number()).at(agenda.size() + 1, point.presenter(), point.minutes()));
        }
        wanted.forEach(it -> vote(session.point(it.number()), it.secret()));
        writer.arrange(session.id(), agenda);
        auditLog.arranged(session, agenda);
        return None.NONE;
    }

    @Override
    public AgendaOrderRequest fromPage(Target target) {
        return new AgendaOrderRequest(
                AgendaRowInput.all(target).stream().map(AgendaRowInput::parse).toList(), null);
    }

    private static List<Wanted> read(AgendaOrderRequest input, InputCheck check) {
        List<Wanted> wanted = new ArrayList<>();
        for (AgendaOrderRequest.SlotRequest point :
                Objects.requireNonNullElse(input.points(), List.<AgendaOrderRequest.SlotRequest>of())) {
            String row = "points[" + wanted.size() + "].";
            if (point.number() == null) {
                check.add(FieldError.of(row + "number", "required"));
            }
            wanted.add(new Wanted(
                    Objects.requireNonNullElse(point.number(), 0),
                    AgendaSlotValidator.presenter(row + "presenter", point.presenter(), check),
                    AgendaSlotValidator.minutes(row + "minutes", point.minutes(), check),
                    point.secret()));
        }
        return wanted;
    }

    private void vote(AgendaPoint point, @Nullable Boolean secret) {
        if (secret != null && !point.heard() && point.status() == AgendaStatus.WAITING) {
            voteTransfers.changeSecrecy(point.item(), secret);
        }
    }

    private String label(String point, String key) {
        return point + ": " + messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
