package org.hito.publication.version;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Loads the version of a public page that a command acts on. */
@Component
@LocksInitiative
class VersionLoader implements SubjectLoader<PageVersion> {

    private final PageVersions pageVersions;
    private final MessageSource texts;

    VersionLoader(PageVersions pageVersions, MessageSource texts) {
        this.pageVersions = pageVersions;
        this.texts = texts;
    }

    @Override
    public PageVersion find(Target target) {
        return pageVersions.of(initiative(target), target.number("number", VersionTable.NOT_FOUND));
    }

    @Override
    public String title(PageVersion version) {
        return texts.getMessage(
                "publication.version",
                new Object[] {String.valueOf(version.number())},
                LocaleContextHolder.getLocale());
    }

    @Override
    public String page(PageVersion version) {
        return "/initiatives/" + version.initiative() + "/publications";
    }

    private static UUID initiative(Target target) {
        return target.id("problem.initiative-not-found");
    }
}
