package org.hito.integration.webhook.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.integration.event.EventTypes;
import org.hito.integration.webhook.CreateWebhook;
import org.hito.integration.webhook.CreateWebhook.WebhookRequest;
import org.hito.integration.webhook.ReplaceWebhookSecret;
import org.hito.integration.webhook.Webhook;
import org.hito.integration.webhook.WebhookDelivery.DeliveryState;
import org.hito.integration.webhook.WebhookFormat;
import org.hito.integration.webhook.WebhookSecret;
import org.hito.integration.webhook.Webhooks;
import org.hito.platform.InvalidData;
import org.hito.platform.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of webhooks. A new secret is shown without a redirect, so that it is never stored in the session. */
@Controller
@RequestMapping("/webhooks")
class WebhookPages {

    private final Webhooks webhooks;
    private final EventTypes eventTypes;
    private final Commands commands;

    WebhookPages(Webhooks webhooks, EventTypes eventTypes, Commands commands) {
        this.webhooks = webhooks;
        this.eventTypes = eventTypes;
        this.commands = commands;
    }

    @GetMapping
    String list(Model model) {
        model.addAttribute("webhooks", webhooks.all());
        return "webhook/list";
    }

    @GetMapping("/{id}")
    String show(
            @PathVariable String id,
            @RequestParam @Nullable DeliveryState state,
            @RequestParam @Nullable String after,
            Model model) {
        Webhook webhook = webhooks.get(id);
        model.addAttribute("webhook", webhooks.view(webhook));
        model.addAttribute("log", webhooks.log(webhook, state, after, PageLimit.DEFAULT));
        model.addAttribute("state", state);
        model.addAttribute("states", DeliveryState.values());
        return "webhook/show";
    }

    @GetMapping("/new")
    String blankForm(Model model) {
        webhooks.permission().require();
        return form(new WebhookRequest(null, null, null, WebhookFormat.CLOUDEVENTS.name()), model);
    }

    @PostMapping("/new")
    String create(WebhookRequest input, Model model, HttpServletResponse response) {
        try {
            return showSecret(commands.run(CreateWebhook.class, Target.NONE, input), model);
        } catch (InvalidData invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("errors", invalid.errors());
            return form(input, model);
        }
    }

    @PostMapping("/{id}/secret")
    String replaceSecret(HttpServletRequest request, Model model) {
        return showSecret(commands.run(ReplaceWebhookSecret.class, Target.of(request)), model);
    }

    /** The browser requests this path when the user changes the language while the secret is shown. */
    @GetMapping("/{id}/secret")
    String afterSecret(@PathVariable String id) {
        return "redirect:" + webhooks.page(webhooks.get(id));
    }

    private String form(WebhookRequest input, Model model) {
        model.addAttribute("input", input);
        model.addAttribute("formats", WebhookFormat.values());
        model.addAttribute("eventTypes", eventTypes.names());
        return "webhook/new";
    }

    private String showSecret(WebhookSecret secret, Model model) {
        model.addAttribute("secret", secret.secret());
        return show(secret.id().toString(), null, null, model);
    }
}
