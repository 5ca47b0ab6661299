package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

@HitoTest
@AtDepth(Depth.CI)
class IndexedBeanFactoryTest {

    interface Source<T> {}

    static class Texts implements Source<String> {}

    static class Numbers implements Source<Integer> {}

    @Autowired
    ConfigurableListableBeanFactory beanFactory;

    @Test
    void findsTheSameBeansAsSpringForEveryTypeOfTheApplication() {
        Set<Class<?>> types = new HashSet<>();
        Arrays.stream(beanFactory.getBeanDefinitionNames())
                .map(beanFactory::getType)
                .filter(Objects::nonNull)
                .forEach(it -> {
                    types.add(ClassUtils.getUserClass(it));
                    types.addAll(ClassUtils.getAllInterfacesForClassAsSet(it));
                });

        assertThat(beanFactory).isInstanceOf(IndexedBeanFactory.class);
        // A lookup without eager initialisation bypasses the index, and all beans exist by now.
        assertThat(types)
                .hasSizeGreaterThan(1000)
                .allSatisfy(it -> assertThat(beanFactory.getBeanNamesForType(it))
                        .as(it.getName())
                        .containsExactly(beanFactory.getBeanNamesForType(it, true, false)));
    }

    @Test
    void respectsTypeArgumentsAndLaterRegistrations() {
        IndexedBeanFactory beans = new IndexedBeanFactory();
        beans.registerBeanDefinition("texts", new RootBeanDefinition(Texts.class));
        beans.freezeConfiguration();
        assertThat(beans.getBeanNamesForType(Source.class)).containsExactly("texts");

        beans.registerBeanDefinition("numbers", new RootBeanDefinition(Numbers.class));
        beans.registerSingleton("moreTexts", new Texts());

        assertThat(beans.getBeanNamesForType(ResolvableType.forClassWithGenerics(Source.class, String.class)))
                .containsExactly("texts", "moreTexts");
        beans.removeBeanDefinition("texts");
        assertThat(List.of(beans.getBeanNamesForType(Source.class))).containsExactly("numbers", "moreTexts");
    }
}
