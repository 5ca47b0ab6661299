package org.hito.publication.document;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.creation.map.MapDrawings;
import org.hito.identity.community.Logos;
import org.hito.initiative.Initiative;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.print.Block;
import org.hito.platform.print.PrintDocument;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the cluster's document from what the current user may read. */
@Component
public class ClusterDocuments {

    /** An installation without a public address has one that no reader can open. */
    private static final Pattern LOCAL_ADDRESS = Pattern.compile("https?://(localhost|127\\.0\\.0\\.1)[:/]");

    private final ClusterFactsLoader loader;
    private final MapDrawings maps;
    private final CommunityProfile community;
    private final Logos logos;
    private final CommunityCalendar calendar;
    private final PublicUrl publicUrl;
    private final MessageSource messages;

    ClusterDocuments(
            ClusterFactsLoader loader,
            MapDrawings maps,
            CommunityProfile community,
            Logos logos,
            CommunityCalendar calendar,
            PublicUrl publicUrl,
            MessageSource messages) {
        this.loader = loader;
        this.maps = maps;
        this.community = community;
        this.logos = logos;
        this.calendar = calendar;
        this.publicUrl = publicUrl;
        this.messages = messages;
    }

    /**
     * @param initiative one whose dossiers the user may read
     * @param approvedOnly whether to leave out the steps that the council has not approved yet
     */
    public ClusterDocument of(Initiative initiative, boolean approvedOnly) {
        ClusterFacts all = loader.of(initiative);
        ClusterFacts facts = approvedOnly ? all.approvedOnly() : all;
        DocumentText text = new DocumentText(messages, LocaleContextHolder.getLocale());
        Answers narrative = facts.of(AllowedAnswers.WRITE_NARRATIVE);
        PrintDocument content = new PrintDocument(
                initiative.name(),
                narrative.text("tagline"),
                cover(facts, text),
                Stream.concat(new DocumentOutline(facts, text, maps).blocks().stream(), imprint(facts, text))
                        .toList(),
                initiative.name() + " · " + text.get(initiative.demo() ? "demo" : "title"),
                community.onPaper().hex(),
                text.locale(),
                facts.today().atStartOfDay(calendar.zone()).toInstant());
        return new ClusterDocument(content, all.partlyApproved());
    }

    /** Says who issued the document, and where a reader finds more. */
    private Stream<Block> imprint(ClusterFacts facts, DocumentText text) {
        Initiative initiative = facts.initiative();
        String issued = text.get("imprint.issued", community.name(), text.day(facts.today()), initiative.reference());
        String page = publicUrl.of("/public/initiatives/" + initiative.id());
        boolean reachable =
                facts.published() != null && !LOCAL_ADDRESS.matcher(page).lookingAt();
        return Stream.of(
                new Block.Paragraph(Block.Style.LABEL, text.get("imprint")),
                new Block.Paragraph(
                        Block.Style.NOTE, issued + (reachable ? " " + text.get("imprint.page", page) : "")));
    }

    private PrintDocument.Cover cover(ClusterFacts facts, DocumentText text) {
        Initiative initiative = facts.initiative();
        List<String> lines = new ArrayList<>(List.of(initiative.territory(), text.day(facts.today())));
        if (facts.steps().values().stream().anyMatch(it -> it.approval().pending())) {
            lines.add(text.get("includes-unapproved"));
        }
        if (initiative.closedAt() != null) {
            lines.add(text.get("closed", text.day(calendar.dayOf(initiative.closedAt()))));
        }
        if (initiative.demo()) {
            lines.add(text.get("demo"));
        }
        String logo = logos.find(community.logo())
                .map(Base64.getEncoder()::encodeToString)
                .orElse("");
        return new PrintDocument.Cover(logo, community.name(), text.get("title"), lines);
    }
}
