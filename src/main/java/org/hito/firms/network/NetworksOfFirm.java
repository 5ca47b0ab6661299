package org.hito.firms.network;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows a firm's current and former networks on its page. */
@Component
@Order(4)
class NetworksOfFirm implements OrganisationProfileSource {

    private final FirmNetworks networks;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    NetworksOfFirm(FirmNetworks networks, DateFormatter dateFormatter, MessageSource messages) {
        this.networks = networks;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(networks.ofFirm(organisation.id()), organisation.id(), it -> "/networks/" + it.id());
    }

    /** The firm's own view has no links, because network pages are for the team. */
    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(networks.allOfFirm(organisation.id()), organisation.id(), it -> null);
    }

    @Override
    public List<String> summary(Section section) {
        return List.of(text(
                "glance.networks",
                section.lines().stream().filter(it -> it.status() == null).count()));
    }

    private Optional<Section> section(List<FirmNetwork> all, UUID firm, Function<FirmNetwork, @Nullable String> path) {
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.TOGETHER,
                        text("firm-network.of-firm"),
                        null,
                        all.stream().map(it -> line(it, firm, path.apply(it))).toList(),
                        List.of(),
                        others(all, firm)));
    }

    /** Lists the firms that shared an activity with this one, once per activity. */
    private static List<RelatedOrganisation> others(List<FirmNetwork> all, UUID firm) {
        return all.stream()
                .flatMap(it -> it.events().stream())
                .filter(it -> it.firms().stream().anyMatch(one -> one.id().equals(firm)))
                .flatMap(it -> it.firms().stream())
                .filter(it -> !it.id().equals(firm))
                .map(it -> new RelatedOrganisation(it.id(), it.name()))
                .toList();
    }

    /** A firm that left and rejoined is shown as a member. */
    private Line line(FirmNetwork it, UUID firm, @Nullable String path) {
        List<FirmNetwork.Member> here = it.members().stream()
                .filter(one -> one.firm().id().equals(firm))
                .toList();
        FirmNetwork.Member last =
                here.stream().filter(one -> one.until() == null).findFirst().orElseGet(() -> here.getLast());
        String since = dateFormatter.day(last.since());
        return new Line(
                it.name(),
                last.until() == null
                        ? text("firm-network.since", since)
                        : text("firm-network.from-until", since, dateFormatter.day(last.until())),
                last.until() == null ? null : "LEFT",
                path,
                last.since());
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
