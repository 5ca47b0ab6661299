package org.hito.integration.webhook;

import io.swagger.v3.oas.annotations.media.Schema;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.UnknownHostException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.integration.event.EventFeed;
import org.hito.integration.event.EventTypes;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.network.AddressGuard;
import org.hito.platform.network.PrivateAddressException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/** Registers a receiver for the events from now on. The DNS lookup runs before the transaction. */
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
    private static final int MAX_URL = 2_000;
    private static final int MAX_NAME = 100;
    private static final int MAX_PORT = 65_535;
    private static final String URL = "url";

    public record WebhookRequest(
            @Schema(description = "The receiver's HTTP or HTTPS address.", requiredMode = Schema.RequiredMode.REQUIRED)
                    @Nullable
                    String url,
            @Schema(description = "Event types, or patterns such as `hito.milestone.*`. Absent or empty means all.")
                    @Nullable
                    List<String> types,
            @Schema(description = "The default is the URL's host.") @Nullable String name,
            @Schema(description = "`CLOUDEVENTS`, the default, or `TEAMS`.") @Nullable String format) {

        /** Omits the URL, which may be a credential. */
        @Override
        public String toString() {
            return "WebhookRequest for " + types;
        }
    }

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final EventFeed feed;
    private final EventTypes eventTypes;
    private final AddressGuard guard;
    private final Trail trail;
    private final TransactionTemplate transaction;
    private final Clock clock;

    CreateWebhook(
            Webhooks webhooks,
            WebhookTable table,
            EventFeed feed,
            EventTypes eventTypes,
            AddressGuard guard,
            Trail trail,
            TransactionTemplate transaction,
            Clock clock) {
        this.webhooks = webhooks;
        this.table = table;
        this.feed = feed;
        this.eventTypes = eventTypes;
        this.guard = guard;
        this.trail = trail;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Override
    public Permission permission(None none) {
        return webhooks.permission();
    }

    @Override
    public WebhookSecret execute(None none, WebhookRequest input, InputCheck check) {
        String url = check.text(URL, input.url(), MAX_URL);
        check.between(Set.of(URL), () -> urlErrors(url));
        List<String> types = types(input.types(), check);
        String name = StringUtils.hasText(input.name()) ? check.text("name", input.name(), MAX_NAME) : null;
        WebhookFormat format = input.format() == null
                ? WebhookFormat.CLOUDEVENTS
                : check.choice("format", input.format(), WebhookFormat.values());
        check.validate();

        WebhookSecret secret = WebhookSecret.generate(UUID.randomUUID());
        transaction.executeWithoutResult(status -> {
            if (table.all().size() >= MAX_WEBHOOKS) {
                throw new StateMoved("problem.too-many-webhooks", MAX_WEBHOOKS);
            }
            Webhook webhook = new Webhook(
                    secret.id(),
                    name == null ? URI.create(url).getHost() : name,
                    url,
                    secret.secret(),
                    types,
                    format,
                    false,
                    clock.instant(),
                    feed.head(),
                    null);
            table.add(webhook);
            trail.record(webhook.auditEntry(WebhookRecords.CREATED)
                    .with("eventTypes", types)
                    .with("format", format.name()));
        });
        return secret;
    }

    @Override
    public String location(WebhookSecret created) {
        return "/api/webhooks/" + created.id();
    }

    private List<FieldError> urlErrors(String url) {
        FieldError malformed = new FieldError(URL, "pattern", Map.of("kind", "webhook-url"));
        try {
            URI uri = new URI(url);
            boolean http = "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme());
            if (!http || uri.getHost() == null || uri.getRawUserInfo() != null || uri.getPort() > MAX_PORT) {
                return List.of(malformed);
            }
            guard.check(uri.getHost());
            return List.of();
        } catch (URISyntaxException e) {
            return List.of(malformed);
        } catch (PrivateAddressException e) {
            return List.of(new FieldError(URL, "option", Map.of("kind", "private-address")));
        } catch (UnknownHostException e) {
            // The receiver may not exist yet. Its address is checked again before each delivery.
            return List.of();
        }
    }

    private List<String> types(@Nullable List<String> sent, InputCheck check) {
        if (sent == null || sent.isEmpty()) {
            return List.of("*");
        }
        List<String> patterns = sent.stream().map(String::valueOf).distinct().toList();
        patterns.stream()
                .filter(pattern -> eventTypes.names().stream().noneMatch(type -> EventTypes.matches(pattern, type)))
                .findFirst()
                .ifPresent(unknown -> check.add(new FieldError(
                        "types", "option", Map.of("kind", "event-type", "actual", StringUtils.truncate(unknown)))));
        return patterns;
    }
}
