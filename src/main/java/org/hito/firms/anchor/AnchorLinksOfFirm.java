package org.hito.firms.anchor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Shows on a firm's page the anchor firms (large trading partners) that help it grow, and the firms that it helps as an
 * anchor.
 */
@Component
@Order(5)
class AnchorLinksOfFirm implements OrganisationProfileSource {

    private final AnchorFirms anchors;
    private final Amounts amounts;
    private final MessageSource messages;

    AnchorLinksOfFirm(AnchorFirms anchors, Amounts amounts, MessageSource messages) {
        this.anchors = anchors;
        this.amounts = amounts;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        return section(anchors.withFirm(organisation.id()), organisation.id(), it -> "/anchors/" + it.id());
    }

    /** In its own view, a firm sees only its own link to an anchor, not those of other firms. */
    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(anchors.allWithFirm(organisation.id()), organisation.id(), it -> null);
    }

    private Optional<Section> section(List<AnchorFirm> all, UUID firm, Function<AnchorFirm, @Nullable String> path) {
        List<Line> lines = new ArrayList<>();
        List<RelatedOrganisation> others = new ArrayList<>();
        for (AnchorFirm anchor : all) {
            boolean pulls = anchor.firm().id().equals(firm);
            for (AnchorFirm.LinkedFirm it : anchor.pulls()) {
                if (pulls || it.firm().id().equals(firm)) {
                    var other = pulls ? it.firm() : anchor.firm();
                    others.add(new RelatedOrganisation(other.id(), other.name()));
                    lines.add(new Line(
                            text(pulls ? "anchor.pulls" : "anchor.pulled-by", other.name()),
                            note(it),
                            null,
                            path.apply(anchor)));
                }
            }
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(Topic.TOGETHER, text("anchor.title"), null, lines, List.of(), others));
    }

    private String note(AnchorFirm.LinkedFirm it) {
        return Stream.of(
                        text("PullKind." + it.kind()),
                        it.what() == null ? "" : it.what(),
                        it.yearly() == null ? "" : text("anchor.a-year", amounts.of(it.yearly(), "COP")))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
