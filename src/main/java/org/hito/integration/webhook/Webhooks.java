package org.hito.integration.webhook;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.integration.webhook.WebhookDelivery.DeliveryState;
import org.hito.integration.webhook.WebhookDeliveryTable.Backlog;
import org.hito.integration.webhook.WebhookView.PauseReason;
import org.hito.integration.webhook.WebhookView.WebhookStatus;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads webhooks and their delivery logs, for administrators only. */
@Component
public class Webhooks implements SubjectLoader<Webhook>, ApiView<Webhook, WebhookView> {

    private static final String NOT_FOUND = "problem.webhook-not-found";

    private final WebhookTable table;
    private final WebhookDeliveryTable deliveries;
    private final People people;
    private final Commands commands;
    private final WebhookCipher cipher;
    private final Clock clock;

    Webhooks(
            WebhookTable table,
            WebhookDeliveryTable deliveries,
            People people,
            Commands commands,
            WebhookCipher cipher,
            Clock clock) {
        this.table = table;
        this.deliveries = deliveries;
        this.people = people;
        this.commands = commands;
        this.cipher = cipher;
        this.clock = clock;
    }

    public Permission permission() {
        return people.permission(Role.ADMINISTRATOR);
    }

    public List<WebhookView> all() {
        permission().require();
        return deliveries.backlogs(null).stream().map(this::toView).toList();
    }

    public Webhook get(String id) {
        permission().require();
        return Ids.find(id).flatMap(table::find).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Newest first. */
    public PageOf<WebhookDelivery> log(
            Webhook webhook, @Nullable DeliveryState state, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        long before = cursor == null ? Long.MAX_VALUE : cursor.number(0);
        return PageOf.cut(deliveries.log(webhook.id(), state, before, limit + 1), limit, it -> Cursor.of(it.seq()));
    }

    @Override
    public Webhook find(Target target) {
        return get(target.text("id"));
    }

    @Override
    public Webhook lock(Target target) {
        permission().require();
        return table.lock(target.id(NOT_FOUND)).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(Webhook webhook) {
        return webhook.page();
    }

    @Override
    public String title(Webhook webhook) {
        return webhook.name();
    }

    @Override
    public WebhookView view(Webhook webhook) {
        return toView(
                deliveries.backlogs(webhook.id()).stream().findFirst().orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    private WebhookView toView(Backlog backlog) {
        Webhook it = backlog.webhook();
        WebhookStatus running = backlog.failingSince() == null ? WebhookStatus.ENABLED : WebhookStatus.FAILING;
        PauseReason pause = PauseReason.of(it, cipher);
        Instant retryAfter = it.retryAfter();
        return new WebhookView(
                it.id(),
                it.name(),
                it.origin(),
                it.types(),
                it.format(),
                pause == null ? running : WebhookStatus.PAUSED,
                pause,
                it.createdAt(),
                backlog.failingSince(),
                retryAfter != null && retryAfter.isAfter(clock.instant()) ? retryAfter : null,
                backlog.pending(),
                backlog.failed(),
                commands.may(it));
    }
}
