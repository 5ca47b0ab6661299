package org.hito.integration.webhook;

import io.swagger.v3.oas.annotations.media.Schema;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.integration.event.EventFeed;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Registers a webhook, which receives the events from now on. The DNS lookup of its URL runs before the transaction. */
@CommandRoute(
        name = "create-webhook",
        summary = "Register a webhook and get its signing secret",
        page = "/webhooks/new",
        api = "POST /api/webhooks",
        status = HttpStatus.CREATED,
        customPage = true,
        transactional = false)
public class CreateWebhook implements InputCommand<None, CreateWebhook.WebhookRequest, WebhookSecret> {

    private static final int MAX_WEBHOOKS = 100;

    public record WebhookRequest(
            @Schema(description = "The receiver's HTTP or HTTPS address.", requiredMode = Schema.RequiredMode.REQUIRED)
            @Nullable
            String url,

            @Schema(description = "Event types, or patterns such as `hito.milestone.*`. Absent or empty means all.")
            @Nullable
            List<String> types,

            @Schema(description = "The default is the URL's host.") @Nullable
            String name,

            @Schema(description = "`CLOUDEVENTS`, the default, or `TEAMS`.") @Nullable
            String format) {

        /** Omits the URL, which may be a credential. */
        @Override
        public String toString() {
            return "WebhookRequest for " + types;
        }
    }

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final WebhookInputValidator webhookInputValidator;
    private final WebhookCipher cipher;
    private final WebhookDispatcher dispatcher;
    private final EventFeed feed;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final Clock clock;

    CreateWebhook(
            Webhooks webhooks,
            WebhookTable table,
            WebhookInputValidator webhookInputValidator,
            WebhookCipher cipher,
            WebhookDispatcher dispatcher,
            EventFeed feed,
            AuditLog auditLog,
            TransactionTemplate transaction,
            Clock clock) {
        this.webhooks = webhooks;
        this.table = table;
        this.webhookInputValidator = webhookInputValidator;
        this.cipher = cipher;
        this.dispatcher = dispatcher;
        this.feed = feed;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Override
    public Permission permission(None none) {
        return webhooks.permission();
    }

    @Override
    public WebhookSecret execute(None none, WebhookRequest input, InputCheck check) {
        String url = webhookInputValidator.url(input.url(), check);
        List<String> types = webhookInputValidator.types(input.types(), check);
        String name = webhookInputValidator.name(input.name(), check);
        WebhookFormat format = input.format() == null
                ? WebhookFormat.CLOUDEVENTS
                : check.choice("format", input.format(), WebhookFormat.values());
        check.validate();

        WebhookSecret secret = WebhookSecret.generate(UUID.randomUUID());
        transaction.executeWithoutResult(status -> {
            if (table.all().size() >= MAX_WEBHOOKS) {
                throw new StateConflict("problem.too-many-webhooks", MAX_WEBHOOKS);
            }
            Webhook webhook = new Webhook(
                    secret.id(),
                    name == null ? URI.create(url).getHost() : name,
                    cipher.encrypt(secret.id(), url),
                    cipher.encrypt(secret.id(), secret.secret()),
                    Webhook.originOf(url),
                    types,
                    format,
                    false,
                    false,
                    clock.instant(),
                    feed.head(),
                    null,
                    null);
            table.add(webhook);
            auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_CREATED)
                    .with("eventTypes", types)
                    .with("format", format.name()));
        });
        dispatcher.wake();
        return secret;
    }

    @Override
    public String location(WebhookSecret created) {
        return "/api/webhooks/" + created.id();
    }
}
