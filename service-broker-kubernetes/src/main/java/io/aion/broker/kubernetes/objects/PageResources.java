package io.aion.broker.kubernetes.objects;

import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import java.util.List;
import java.util.Map;

/**
 * Builds the Services and the NetworkPolicy for the web pages that users define in services.yml. Only {@code nodePort}
 * exposes a page outside its namespace. {@code listen: 0.0.0.0} alone does not, because such a page may rely on an
 * Ingress for authentication, which direct access would bypass.
 */
public final class PageResources {

    /** The name of the policy. AION's Role permits only this name. */
    public static final String POLICY_NAME = "aion-user-pages";

    /** The labels of the policy and of each Service. */
    public static final Map<String, String> LABELS = Map.of(Labels.MANAGED_BY, Labels.AION, "aion.io/serves", "pages");

    /** Selects the pods of Avis, AION's web server, which serves the pages. */
    private static final Map<String, String> AVIS_SELECTOR = Map.of("app.kubernetes.io/name", "aion-avis");

    private PageResources() {}

    /** Returns the pages that need a Service. */
    public static List<UserPage> pagesWithService(ServicesFile file) {
        return file.pages().values().stream()
                .filter(page -> page.nodePort() != 0 || InstanceServices.isWildcardAddress(page.listen()))
                .toList();
    }

    /** Returns the name of a page's Service. It uses the port, because the page's name may be invalid on Kubernetes. */
    public static String serviceName(UserPage page) {
        return "aion-page-" + page.port();
    }

    public static Service buildService(UserPage page) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(serviceName(page))
                .withLabels(LABELS)
                .endMetadata()
                .withNewSpec()
                .withType(page.nodePort() == 0 ? "ClusterIP" : "NodePort")
                .withSelector(AVIS_SELECTOR)
                .addNewPort()
                .withProtocol("TCP")
                .withPort(page.port())
                .withNodePort(page.nodePort() == 0 ? null : page.nodePort())
                .endPort()
                .endSpec()
                .build();
    }

    public static NetworkPolicy buildPolicy(List<UserPage> pages) {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withName(POLICY_NAME)
                .withLabels(LABELS)
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(AVIS_SELECTOR)
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(pages.stream().map(PageResources::ingressRule).toList())
                .endSpec()
                .build();
    }

    /** Opens a page's port to all pods of the namespace or, if it has a node port, to everyone. */
    private static NetworkPolicyIngressRule ingressRule(UserPage page) {
        NetworkPolicyIngressRuleBuilder rule = new NetworkPolicyIngressRuleBuilder()
                .addNewPort()
                .withProtocol("TCP")
                .withNewPort(page.port())
                .endPort();
        return page.nodePort() == 0
                ? rule.addNewFrom()
                        .withNewPodSelector()
                        .endPodSelector()
                        .endFrom()
                        .build()
                : rule.build();
    }
}
