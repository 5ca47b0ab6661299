package org.hito.history.web;

import java.time.LocalDate;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.History;
import org.hito.council.body.Body;
import org.hito.history.AuditLogBrowser;
import org.hito.history.AuditNames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The audit log pages for auditors: the list of all streams (the log's hash chains), and the entries about the system,
 * such as sign-ins, or about one council.
 */
@Controller
@RequestMapping("/audit")
public class AuditPages {

    /**
     * @param kind the type of the stream's subject, or null if the name is enough
     * @param path the page with the stream's entries, or null
     */
    record Line(
            History.Head head,
            String name,
            @Nullable String kind,
            @Nullable String path) {}

    private final AuditLogBrowser browser;
    private final AuditNames names;
    private final AuditEntryPages pages;
    private final Checkpoints checkpoints;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    AuditPages(
            AuditLogBrowser browser,
            AuditNames names,
            AuditEntryPages pages,
            Checkpoints checkpoints,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.messages = messages;
        this.calendar = calendar;
        this.checkpoints = checkpoints;
        this.names = names;
        this.pages = pages;
        this.browser = browser;
    }

    @GetMapping
    String streams(@RequestParam(required = false) @Nullable String after, Model model) {
        model.addAttribute("streams", browser.streams(after, PageLimit.DEFAULT).map(this::line));
        return "history/audit";
    }

    private Line line(AuditLogBrowser.Line it) {
        String stream = it.head().stream();
        String kind = text("portfolio.audit.about." + stream.replaceFirst(":.*", ""));
        String name = it.name().equals(stream) ? text("portfolio.audit.stream." + stream) : it.name();
        // a deleted subject has no name
        return new Line(it.head(), name == null ? Objects.requireNonNullElse(kind, stream) : name, kind, path(stream));
    }

    private @Nullable String text(String key) {
        return messages.getMessage(key, null, null, LocaleContextHolder.getLocale());
    }

    /** Lists the system stream, newest first: sign-ins, denied requests, reads and account changes. */
    @GetMapping("/system")
    String system(
            @RequestParam(required = false) @Nullable String kind,
            @RequestParam(required = false) @Nullable String person,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        return entries(AuditStream.SYSTEM, kind, person, from, after, model);
    }

    /** Lists a body's entries, newest first: its seats, its rule, and its decisions that concern no initiative. */
    @GetMapping("/bodies/{id}")
    String body(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String kind,
            @RequestParam(required = false) @Nullable String person,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Body body = browser.body(Ids.of(id, "problem.body-not-found"));
        model.addAttribute("body", body);
        return entries(AuditStream.body(body.id()), kind, person, from, after, model);
    }

    private String entries(
            AuditStream stream,
            @Nullable String kind,
            @Nullable String person,
            @Nullable LocalDate from,
            @Nullable String after,
            Model model) {
        var page = browser.entries(
                new AuditLogBrowser.Filter(stream, kind, person, from == null ? null : calendar.startOf(from), null),
                after,
                PageLimit.DEFAULT);
        model.addAttribute("from", from);
        model.addAttribute("alarms", checkpoints.alarms(stream));
        model.addAttribute("kind", kind);
        model.addAttribute("username", person);
        model.addAttribute("kinds", browser.kinds(stream));
        model.addAttribute("next", page.next());
        model.addAttribute(
                "lines",
                page.items().stream().map(it -> HistoryLine.of(it, it.path())).toList());
        return "history/audit-system";
    }

    /** Shows an entry of a stream that has no history page of its own. */
    @GetMapping("/streams/{stream}/{seq}")
    String entry(@PathVariable String stream, @PathVariable String seq, Model model) {
        model.addAttribute("stream", names.ofStream(stream));
        model.addAttribute("alarms", checkpoints.alarms(new AuditStream(stream)));
        return pages.show(browser.entry(new AuditStream(stream), seq), "/audit/streams/" + stream, true, model);
    }

    private static @Nullable String path(String stream) {
        if (stream.startsWith(AuditStream.INITIATIVE_PREFIX)) {
            return "/initiatives/" + stream.substring(AuditStream.INITIATIVE_PREFIX.length()) + "/history";
        }
        if (stream.startsWith(AuditStream.BODY_PREFIX)) {
            return "/audit/bodies/" + stream.substring(AuditStream.BODY_PREFIX.length());
        }
        if (stream.equals(AuditStream.MODELS.name())) {
            return "/audit/search?kind=model";
        }
        return stream.equals(AuditStream.SYSTEM.name()) ? "/audit/system" : null;
    }

    /** Returns the URL path of an entry in any stream. */
    public static String path(String stream, long seq) {
        return (stream.startsWith(AuditStream.INITIATIVE_PREFIX) ? path(stream) : "/audit/streams/" + stream) + "/"
                + seq;
    }
}
