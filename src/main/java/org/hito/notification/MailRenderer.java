package org.hito.notification;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.Addressee;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.MessageFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/** Renders notifications as mails, with the same content in HTML and plain text. */
@Component
class MailRenderer {

    private final MessageFormatter messageFormatter;
    private final MessageSource texts;
    private final ITemplateEngine templates;
    private final MailLinks links;
    private final CommunityProfile community;

    MailRenderer(
            MessageFormatter messageFormatter,
            MessageSource texts,
            ITemplateEngine templates,
            MailLinks links,
            CommunityProfile community) {
        this.community = community;
        this.messageFormatter = messageFormatter;
        this.texts = texts;
        this.templates = templates;
        this.links = links;
    }

    /**
     * A mail in its recipient's language.
     *
     * @param plain the plain-text version
     * @param calendar the attached iCalendar files, concatenated, or null
     */
    record RenderedMail(
            String subject,
            String plain,
            String html,
            @Nullable String calendar) {}

    /** One notification within a mail, as the template shows it. */
    record Part(
            String title,
            String lead,
            List<Fact> facts,
            String action,
            String link,
            NotificationContent.@Nullable Agenda agenda) {}

    record Fact(String label, String value) {}

    /** Runs the work with the given locale. */
    static <T> T withLocale(Locale language, Supplier<T> work) {
        var before = LocaleContextHolder.getLocaleContext();
        LocaleContextHolder.setLocale(language);
        try {
            return work.get();
        } finally {
            LocaleContextHolder.setLocaleContext(before);
        }
    }

    /** Renders an immediate notification mail. */
    RenderedMail immediate(
            Addressee reader, Locale language, List<NotificationContent> news, NotificationContent mostUrgent) {
        return withLocale(language, () -> {
            List<Part> parts = news.stream().map(it -> part(it.to(reader.id()))).toList();
            String subject = subject(mostUrgent.to(reader.id()), parts.size());
            String greeting = text("notification.greeting", reader.displayName());
            return render(new Page(subject, greeting, parts, parts.size() > 1), language, calendar(reader, news));
        });
    }

    /** Renders the daily mail. */
    RenderedMail daily(
            Addressee reader, Locale language, List<NotificationContent> news, NotificationContent mostUrgent) {
        return withLocale(language, () -> {
            List<Part> parts = news.stream().map(it -> part(it.to(reader.id()))).toList();
            String subject = text("notification.daily.subject", subject(mostUrgent.to(reader.id()), parts.size()));
            String greeting = text("notification.daily.lead", reader.displayName());
            return render(new Page(subject, greeting, parts, true), language, calendar(reader, news));
        });
    }

    private String subject(NotificationContent mostUrgent, int count) {
        String title = part(mostUrgent).title;
        return count == 1 ? title : text("notification.several.subject", title, count - 1);
    }

    /**
     * Renders a mail to a contact without an account.
     *
     * @param consent the path of the page for unsubscribing
     */
    RenderedMail toContact(String name, Locale language, NotificationContent notificationContent, String consent) {
        return withLocale(language, () -> {
            Part part = part(notificationContent);
            Footer footer = new Footer(
                    text("notification.contact.foot"), text("notification.contact.foot.link"), links.of(consent));
            Page page = new Page(part.title, text("notification.greeting", name), List.of(part), false);
            return render(page, footer, language, null);
        });
    }

    /** Renders a mail to an address from the server's configuration. */
    RenderedMail toAddress(Locale language, NotificationContent notificationContent) {
        return withLocale(language, () -> {
            Part part = part(notificationContent);
            Footer footer = new Footer(
                    text("notification.address.foot"), text("notification.address.foot.link"), links.of("/"));
            return render(new Page(part.title, community.name(), List.of(part), false), footer, language, null);
        });
    }

    /** Renders a mail with a link that gives access to an account. */
    RenderedMail accountAccess(String name, Locale language, NotificationContent notificationContent) {
        return withLocale(language, () -> {
            Part part = part(notificationContent);
            Footer footer = new Footer(
                    text("notification.account.foot", community.name()),
                    text("notification.account.foot.link"),
                    links.of("/public"));
            Page page = new Page(part.title, text("notification.greeting", name), List.of(part), false);
            return render(page, footer, language, null);
        });
    }

    /** The mail with which an administrator checks the mail settings. */
    RenderedMail test(String administrator, Locale language) {
        return withLocale(language, () -> {
            Part part = part(NotificationContent.of(Set.of(), "notification.test.mail", "/mail-queue"));
            Footer footer = new Footer(
                    text("notification.test.mail.foot", administrator),
                    text("notification.address.foot.link"),
                    links.of("/"));
            return render(new Page(part.title, community.name(), List.of(part), false), footer, language, null);
        });
    }

    /** The footer: why the recipient gets this mail, and where to change that. */
    record Footer(String text, String link, String path) {}

    /** @param titled whether each part needs a title, because the subject does not name it */
    private record Page(String subject, String greeting, List<Part> parts, boolean titled) {}

    private RenderedMail render(Page page, Locale language, @Nullable String calendar) {
        Footer footer =
                new Footer(text("notification.foot"), text("notification.foot.link"), links.of("/me/notifications"));
        return render(page, footer, language, calendar);
    }

    private RenderedMail render(Page page, Footer footer, Locale language, @Nullable String calendar) {
        String privacy = community
                .controller()
                .map(it -> text("privacy.mail", it.arguments()))
                .orElse("");
        String html = templates.process(
                "notification/mail",
                new Context(
                        language,
                        Map.of(
                                "language",
                                language.getLanguage(),
                                "subject",
                                page.subject,
                                "greeting",
                                page.greeting,
                                "parts",
                                page.parts,
                                "titled",
                                page.titled,
                                "community",
                                community.place(),
                                "colour",
                                community.onPaper().hex(),
                                "foot",
                                footer,
                                "privacy",
                                privacy)));
        return new RenderedMail(oneLine(page.subject), plain(page, footer, privacy), html, calendar);
    }

    /** One file for each calendar entry, in its latest version. */
    private static @Nullable String calendar(Addressee reader, List<NotificationContent> news) {
        Map<String, CalendarEntry> entries = new LinkedHashMap<>();
        news.stream().flatMap(it -> Stream.ofNullable(it.calendar())).forEach(it -> entries.put(it.uid(), it));
        CalendarEntry.Party party = new CalendarEntry.Party(reader.displayName(), reader.email());
        return entries.isEmpty()
                ? null
                : entries.values().stream()
                        .map(it -> CalendarFile.invitation(it, party))
                        .collect(Collectors.joining());
    }

    private String plain(Page page, Footer footer, String privacy) {
        List<String> lines = new ArrayList<>(List.of(page.greeting, ""));
        for (Part part : page.parts) {
            if (page.titled) {
                lines.add("* " + part.title);
            }
            lines.add(part.lead);
            lines.add("");
            part.facts.forEach(it -> lines.add(it.label + ": " + it.value));
            lines.add("");
            NotificationContent.Agenda agenda = part.agenda;
            if (agenda != null) {
                lines.add(text("notification.fact.agenda") + ":");
                lines.addAll(agenda.points());
                lines.add("");
            }
            lines.add(part.action + ":");
            lines.add(part.link);
            if (agenda != null) {
                lines.addAll(List.of("", text("pack.download") + ":", agenda.pack()));
            }
            lines.add("");
        }
        lines.add("-- ");
        lines.add(footer.text);
        lines.add(footer.path);
        if (!privacy.isEmpty()) {
            lines.addAll(List.of("", privacy));
        }
        return String.join("\r\n", lines) + "\r\n";
    }

    private Part part(NotificationContent notificationContent) {
        List<Fact> facts = new ArrayList<>();
        Set<Map.Entry<String, String>> factEntries = notificationContent.facts().entrySet();
        factEntries.forEach(it -> {
            String label =
                    texts.getMessage("notification.fact." + it.getKey(), null, null, LocaleContextHolder.getLocale());
            if (label != null) {
                facts.add(new Fact(label, it.getValue()));
            }
        });
        NotificationContent.Agenda agenda = notificationContent.agenda();
        return new Part(
                oneLine(messageFormatter.format(notificationContent.words() + ".subject", notificationContent.facts())),
                messageFormatter.format(notificationContent.words() + ".lead", notificationContent.facts()),
                facts,
                messageFormatter.format(notificationContent.words() + ".action", notificationContent.facts()),
                links.of(notificationContent.path()),
                agenda == null ? null : new NotificationContent.Agenda(agenda.points(), links.of(agenda.pack())));
    }

    private String text(String key, Object... args) {
        return Objects.requireNonNull(texts.getMessage(key, args, LocaleContextHolder.getLocale()));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ").strip();
    }
}
