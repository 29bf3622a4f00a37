<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- This project has no parent, so that you can copy it. -->
  <groupId>org.syndic</groupId>
  <artifactId>syndic-examples</artifactId>
  <version>0.6.0</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.syndic</groupId>
      <artifactId>syndic-sdk</artifactId>
      <version>0.6.0</version>
    </dependency>
    <dependency>
      <groupId>org.syndic</groupId>
      <artifactId>syndic-junit</artifactId>
      <version>0.6.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
    <!-- Only SeataCheckout needs these two. -->
    <dependency>
      <groupId>org.syndic</groupId>
      <artifactId>syndic-seata</artifactId>
      <version>0.6.0</version>
    </dependency>
    <dependency>
      <groupId>org.apache.seata</groupId>
      <artifactId>seata-all</artifactId>
      <version>2.7.0</version>
    </dependency>
  </dependencies>

  <profiles>
    <!-- mvn -Dsyndic.repository=DIR compile, where DIR is the absolute path given to `check package`. -->
    <profile>
      <id>packaged</id>
      <activation>
        <property>
          <name>syndic.repository</name>
        </property>
      </activation>
      <repositories>
        <repository>
          <id>syndic</id>
          <url>file://${syndic.repository}</url>
        </repository>
      </repositories>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <proc>none</proc>
          <compilerArgs>
            <arg>-Xlint:all</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
    </plugins>
  </build>
</project>
