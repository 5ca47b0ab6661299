package org.hito.integration.webhook;

import io.swagger.v3.oas.annotations.media.Schema;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Changes a webhook's name, URL or event types. Its secret, its log and its pending deliveries stay. */
@CommandRoute(
        name = "edit-webhook",
        summary = "Change the URL, event types or name of a webhook; absent fields stay as they are",
        page = "/webhooks/{id}/edit",
        may = "edit",
        customPage = true)
public class EditWebhook implements InputCommand<Webhook, EditWebhook.WebhookChange, Webhook>, InlineEdit<Webhook> {

    public record WebhookChange(
            @Schema(description = "The receiver's new address. Absent or empty keeps the current one.") @Nullable
            String url,

            @Schema(description = "Event types, or patterns such as `hito.milestone.*`. An empty list means all.")
            @Nullable
            List<String> types,

            @Schema(description = "An empty name means the URL's host.") @Nullable
            String name) {

        /** Omits the URL, which may be a credential. */
        @Override
        public String toString() {
            return "WebhookChange to " + types;
        }
    }

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final WebhookDeliveryTable deliveries;
    private final WebhookInputValidator webhookInputValidator;
    private final WebhookCipher cipher;
    private final AuditLog auditLog;

    EditWebhook(
            Webhooks webhooks,
            WebhookTable table,
            WebhookDeliveryTable deliveries,
            WebhookInputValidator webhookInputValidator,
            WebhookCipher cipher,
            AuditLog auditLog) {
        this.webhooks = webhooks;
        this.table = table;
        this.deliveries = deliveries;
        this.webhookInputValidator = webhookInputValidator;
        this.cipher = cipher;
        this.auditLog = auditLog;
    }

    /** The types that the form shows as selected. None means all. */
    public static List<String> selectedTypes(Webhook webhook) {
        return webhook.types().containsAll(WebhookInputValidator.ALL_TYPES) ? List.of() : webhook.types();
    }

    /** The form never shows the URL. */
    public static List<EditField> shownFields(Webhook webhook) {
        return List.of(
                EditField.of("name", "entry.data.name", webhook.name()),
                EditField.of("types", "entry.data.eventTypes", new TreeSet<>(selectedTypes(webhook))));
    }

    @Override
    public List<EditField> fields(Webhook webhook, Target posted) {
        return shownFields(webhook);
    }

    @Override
    public ChangeLog changes(Webhook webhook) {
        return ChangeLog.of(AuditStream.SYSTEM, IntegrationAuditEvents.WEBHOOK_CHANGED)
                .about(webhook.id());
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission();
    }

    @Override
    public Webhook execute(Webhook before, WebhookChange input, InputCheck check) {
        String url = StringUtils.hasText(input.url()) ? webhookInputValidator.url(input.url(), check) : null;
        List<String> types = input.types() == null ? before.types() : webhookInputValidator.types(input.types(), check);
        String name = input.name() == null ? before.name() : webhookInputValidator.name(input.name(), check);
        check.validate();

        UUID id = before.id();
        boolean moved = url != null && !cipher.decrypt(id, before.url()).equals(Optional.of(url));
        String origin = url == null ? before.origin() : Webhook.originOf(url);
        if (url != null && moved) {
            table.setUrl(id, cipher.encrypt(id, url), origin);
            // The failures of the former receiver must not delay the new one.
            table.markRecovered(id);
            deliveries.restartFailed(id);
        }
        table.setNameAndTypes(id, name == null ? URI.create(origin).getHost() : name, types);
        Webhook after = table.find(id).orElseThrow();
        if (moved || !after.name().equals(before.name()) || !Set.copyOf(types).equals(Set.copyOf(before.types()))) {
            auditLog.record(after.auditEntry(IntegrationAuditEvents.WEBHOOK_CHANGED)
                    .with("previousAddress", moved ? before.origin() : null)
                    .changed("name", before.name(), after.name())
                    .changed("eventTypes", before.types(), types));
        }
        return after;
    }
}
