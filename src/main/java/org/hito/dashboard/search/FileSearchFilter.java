package org.hito.dashboard.search;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.audit.record.SearchScope;
import org.hito.initiative.document.ReadDocument;
import org.springframework.stereotype.Component;

/** Keeps those files among search results that the current user may open. SQL cannot decide that, so it returns candidates. */
@Component
class FileSearchFilter {

    static final String TYPE = "file";

    private final ReadDocument documents;

    FileSearchFilter(ReadDocument documents) {
        this.documents = documents;
    }

    String candidates(SearchScope scope) {
        return documents.searchCondition(
                scope,
                "it.initiative",
                "NOT EXISTS (SELECT 1 FROM search_entry e WHERE e.source = 'file' AND e.record = it.id AND e.part = 0)");
    }

    static long count(List<SearchHit> hits) {
        return hits.stream().filter(it -> it.type().equals(TYPE)).count();
    }

    /** Checks files in order until it has this many. */
    List<SearchHit> filter(List<SearchHit> hits, int limit) {
        Predicate<SearchHit> isFile = it -> it.type().equals(TYPE);
        return Stream.concat(
                        hits.stream().filter(isFile.negate()),
                        hits.stream()
                                .filter(isFile)
                                .filter(it -> documents.isReadable(it.id(), it.initiative()))
                                .limit(limit))
                .toList();
    }
}
