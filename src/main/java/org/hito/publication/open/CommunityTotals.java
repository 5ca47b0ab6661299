package org.hito.publication.open;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.publication.page.PublicMetrics;
import org.hito.publication.page.PublicMetrics.Money;

/**
 * The totals over a community's public pages. An organisation in two initiatives is counted twice.
 *
 * @param participants organisations of every kind, including firms
 */
public record CommunityTotals(int initiatives, int firms, int participants, int projects, List<Money> money) {

    static CommunityTotals of(Collection<PublicMetrics> all) {
        Map<String, BigDecimal> money = all.stream()
                .flatMap(it -> it.money().stream())
                .collect(Collectors.toMap(Money::currency, Money::amount, BigDecimal::add, TreeMap::new));
        return new CommunityTotals(
                all.size(),
                all.stream().mapToInt(PublicMetrics::firms).sum(),
                all.stream().mapToInt(PublicMetrics::taking).sum(),
                all.stream().mapToInt(PublicMetrics::undertaken).sum(),
                money.entrySet().stream()
                        .map(it -> new Money(it.getKey(), it.getValue()))
                        .toList());
    }
}
