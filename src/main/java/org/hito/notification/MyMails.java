package org.hito.notification;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.TokenGrant;
import org.hito.identity.TokenScope;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Reads the mails sent to the current user, or to everyone in demo mode. */
@Component
public class MyMails {

    private final MailTable mails;
    private final CurrentUser currentUser;
    private final boolean demonstration;

    MyMails(MailTable mails, CurrentUser currentUser, ObjectProvider<MailTransport> transport) {
        this.mails = mails;
        this.currentUser = currentUser;
        this.demonstration = transport.stream().anyMatch(MailTransport::displaysOnly);
    }

    /**
     * The text that the API returns. A link that signs in or sets a password would give a token more than its scope and
     * lifetime. Only the demonstration, whose passwords are public, shows it to WRITE tokens.
     */
    public String textForApi(Mail mail) {
        boolean showsLinks = demonstration
                && TokenGrant.current()
                        .filter(it -> it.scope() == TokenScope.WRITE)
                        .isPresent();
        return mail.kind().equals(Mail.ACCOUNT) && !showsLinks ? "" : mail.plain();
    }

    /** Newest first. */
    public PageOf<Mail> page(@Nullable String after, int limit) {
        return page(currentUser.person(), after, limit);
    }

    /** The mails of one person, or of all. Only for the demo pages, where anyone may sign in as anyone. */
    public PageOf<Mail> page(@Nullable UUID person, @Nullable String after, int limit) {
        List<Mail> rows = mails.page(person, null, cursor(after), limit + 1);
        return PageOf.cut(rows, limit, it -> Cursor.of(it.at(), it.id()));
    }

    /** Finds any person's mail. Only for the demo pages. */
    public Optional<Mail> find(UUID id) {
        return mails.find(id);
    }

    static @Nullable Cursor cursor(@Nullable String after) {
        Cursor cursor = Cursor.parse(after, 2);
        if (cursor != null) {
            try {
                Instant.parse(cursor.part(0));
                UUID.fromString(cursor.part(1));
            } catch (DateTimeParseException | IllegalArgumentException e) {
                throw new BadInput("problem.bad-cursor");
            }
        }
        return cursor;
    }
}
