package org.hito.identity.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.OpenToFirms;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenScope;
import org.hito.identity.account.PeopleDirectory;
import org.hito.identity.account.ServiceAccounts;
import org.hito.identity.token.TokenPolicy;
import org.hito.identity.token.TokenRequest;
import org.hito.identity.token.TokenTerms;
import org.hito.identity.token.Tokens;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** Lists tokens and creates them in a browser session, however the user signed in. */
@Controller
class TokenPages {

    private static final String ALL_AREAS = "ALL";
    private static final String VIEW = "identity/tokens";

    private final Tokens tokens;
    private final TokenPolicy policy;
    private final People people;
    private final PeopleDirectory directory;
    private final ServiceAccounts accounts;

    TokenPages(Tokens tokens, TokenPolicy policy, People people, PeopleDirectory directory, ServiceAccounts accounts) {
        this.tokens = tokens;
        this.policy = policy;
        this.people = people;
        this.directory = directory;
        this.accounts = accounts;
    }

    /**
     * @param topics separated by commas
     * @param areas the ticked boxes, after a blank value that the form always sends
     */
    public record TokenForm(
            @Nullable String name,
            @Nullable String scope,
            @Nullable String expiresAt,
            @Nullable String topics,
            @Nullable List<String> areas) {

        public boolean has(String area) {
            return areas != null && areas.contains(area);
        }

        TokenRequest toRequest(@Nullable UUID serviceAccount) {
            return new TokenRequest(
                    name,
                    scope,
                    expiresAt,
                    topics == null || topics.isBlank() ? null : List.of(topics.split(",", -1)),
                    areas == null || has(ALL_AREAS) || TokenScope.WORKER.name().equals(scope)
                            ? null
                            : areas.stream().filter(it -> !it.isEmpty()).toList(),
                    serviceAccount,
                    null);
        }
    }

    @GetMapping("/tokens")
    ModelAndView all(@RequestParam @Nullable String after) {
        return new ModelAndView("identity/all-tokens", "page", directory.tokens(after, PageLimit.DEFAULT))
                .addObject("accounts", accounts.all())
                .addObject("mayChange", people.permission(Role.ADMINISTRATOR).isGranted());
    }

    @GetMapping("/me/tokens")
    @OpenToFirms
    ModelAndView own() {
        return withOwnTokens(new ModelAndView(VIEW));
    }

    @PostMapping("/me/tokens")
    @OpenToFirms
    @NotACommand(value = NotACommand.Reason.TOKEN, api = "POST /api/tokens")
    ModelAndView createOwn(TokenForm form) {
        return withOwnTokens(create(form, null));
    }

    @GetMapping("/service-accounts/{id}")
    ModelAndView ofServiceAccount(@PathVariable UUID id) {
        return withServiceAccount(new ModelAndView(VIEW), id);
    }

    @PostMapping("/service-accounts/{id}")
    @NotACommand(value = NotACommand.Reason.TOKEN, api = "POST /api/tokens")
    ModelAndView createForServiceAccount(@PathVariable UUID id, TokenForm form) {
        return withServiceAccount(create(form, id), id);
    }

    /** Shows the secret in this response, because a redirect would store it in the session. */
    private ModelAndView create(TokenForm form, @Nullable UUID serviceAccount) {
        PersonView issuer = people.current();
        try {
            TokenTerms terms = policy.terms(issuer, form.toRequest(serviceAccount));
            return new ModelAndView(
                    VIEW, "made", tokens.create(issuer.id(), terms).token());
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page(VIEW, refused).addObject("entered", form);
        }
    }

    private ModelAndView withOwnTokens(ModelAndView page) {
        return withTokens(page, people.current()).addObject("mayChange", true);
    }

    private ModelAndView withServiceAccount(ModelAndView page, UUID id) {
        page.addObject("account", accounts.get(id))
                .addObject("mayChange", people.permission(Role.ADMINISTRATOR).isGranted());
        return withTokens(page, people.find(id).orElseThrow());
    }

    private ModelAndView withTokens(ModelAndView page, PersonView owner) {
        TokenPolicy.Options options = policy.options(owner);
        page.getModel()
                .putIfAbsent(
                        "entered",
                        new TokenForm(
                                "",
                                TokenScope.READ.name(),
                                options.usualDay().toString(),
                                "",
                                List.of(TokenArea.TABLES.name())));
        return page.addObject("owner", owner).addObject("options", options).addObject("tokens", tokens.of(owner.id()));
    }
}
